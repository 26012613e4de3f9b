package io.tidemark.broker.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Reduces a script while it keeps a property, such as a failure. Used once, by one thread. */
final class Minimizer {
    private static final int FIRST_CHUNK_EVENTS = 8;

    private final Predicate<Script> property;
    private Script kept;

    Minimizer(Script script, Predicate<Script> property) {
        this.kept = script;
        this.property = property;
    }

    /** Returns a part of the script from which no single event can be removed. */
    Script removeEvents() {
        for (int chunk = FIRST_CHUNK_EVENTS; chunk > 1; chunk /= 2) {
            removeChunks(chunk);
        }
        int before;
        do {
            before = kept.events().size();
            removeChunks(1);
        } while (kept.events().size() < before);
        return kept;
    }

    /** Also joins pauses, and sets to its default each word of the {@link ScriptText} that does not matter. */
    Script simplify() {
        removeEvents();
        for (String word : ScriptText.format(kept.setup()).split(" ", -1)) {
            String setup = ScriptText.format(kept.setup()).replace(" " + word, "");
            keepIfHolds(new Script(ScriptText.parseSetup(setup), kept.events()));
        }
        for (int at = kept.events().size() - 1; at >= 0; at--) {
            change(at, event -> event.on(Event.Target.MASTER));
            change(at, event -> new Event(event.kind(), event.target(), 0, event.amount()));
            change(at, event -> new Event(event.kind(), event.target(), event.group(), 0));
            joinPauses(at);
        }
        return removeEvents();
    }

    private void removeChunks(int size) {
        for (int end = kept.events().size(); end > 0; end -= size) {
            List<Event> events = new ArrayList<>(kept.events());
            events.subList(Math.max(0, end - size), end).clear();
            keepIfHolds(new Script(kept.setup(), events));
        }
    }

    private void change(int at, UnaryOperator<Event> change) {
        List<Event> events = new ArrayList<>(kept.events());
        events.set(at, change.apply(events.get(at)));
        keepIfHolds(new Script(kept.setup(), events));
    }

    private void joinPauses(int at) {
        List<Event> events = new ArrayList<>(kept.events());
        if (at + 1 < events.size()
                && events.get(at).kind() == Event.Kind.PASS
                && events.get(at + 1).kind() == Event.Kind.PASS) {
            events.set(
                    at,
                    Event.Kind.PASS.with(
                            events.get(at).amount() + events.remove(at + 1).amount()));
            keepIfHolds(new Script(kept.setup(), events));
        }
    }

    private void keepIfHolds(Script candidate) {
        if (!candidate.equals(kept) && property.test(candidate)) {
            kept = candidate;
        }
    }
}
