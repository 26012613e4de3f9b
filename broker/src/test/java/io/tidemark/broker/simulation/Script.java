package io.tidemark.broker.simulation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** The setup and the events of one simulation. */
record Script(Setup setup, List<Event> events) {
    private static final int EVENTS = 64;

    /** Longer than every timer of RocketMQ's replication and of the plug-in's protocol. */
    private static final int LONG_PASS_SLICES = 900;

    private static final int LONG_PASS_ODDS = 300;

    /** Draws a script. Each seed uses only some kinds of event, so that rare combinations of them occur together. */
    static Script of(long seed, Setup.Bug bug) {
        SplittableRandom random = new SplittableRandom(seed);
        Event.Severity worst = List.of(Event.Severity.values()).get((random.nextInt(4) + 1) / 2);
        // Without lineages, the plug-in is only as safe as the release that has none.
        boolean mixesReleases = worst == Event.Severity.FAULT && random.nextInt(6) == 0;
        Setup.Replication replication = List.of(Setup.Replication.values()).get(Math.min(random.nextInt(5), 3));
        Setup.Nodes nodes =
                mixesReleases && random.nextInt(3) == 0 ? Setup.Nodes.WITHOUT_LINEAGES : Setup.Nodes.CURRENT;
        Setup setup = new Setup(
                replication,
                replication == Setup.Replication.NONE ? 0 : random.nextInt(4) == 0 ? 2 : 1,
                random.nextInt(3) != 0,
                random.nextInt(8) == 0,
                random.nextInt(4) == 0,
                random.nextInt(4) == 0,
                nodes,
                random.nextBoolean(),
                bug);
        List<Event.Kind> kinds = new ArrayList<>();
        for (Event.Kind kind : Event.Kind.values()) {
            boolean allowed = kind.severity.compareTo(worst) <= 0
                    || (kind == Event.Kind.SET_CLOCK && worst == Event.Severity.ROUTINE);
            if (allowed && (kind.severity == Event.Severity.ROUTINE || random.nextInt(5) < 2)) {
                kinds.addAll(Collections.nCopies(kind.weight, kind));
            }
        }
        boolean clashes = worst == Event.Severity.MISTAKE && random.nextInt(8) == 0;
        List<Event> events = new ArrayList<>();
        // Most sites have had a message before their first fault.
        if (random.nextInt(16) != 0) {
            events.addAll(List.of(Event.Kind.PRODUCE.with(1), Event.Kind.PASS.with(setup.transientPool() ? 50 : 20)));
        }
        if (clashes) {
            events.add(Event.Kind.START.on(Event.Target.OTHER));
            addTraffic(events, Event.Target.OTHER, random);
        }
        addTraffic(events, Event.Target.MASTER, random);
        while (events.size() < EVENTS) {
            Event.Kind kind = kinds.get(random.nextInt(kinds.size()));
            int draw = random.nextInt(8);
            Event.Target target = clashes && draw < 3
                    ? Event.Target.OTHER
                    : draw == 7 && setup.replication() != Setup.Replication.NONE
                            ? (random.nextBoolean() ? Event.Target.SLAVE : Event.Target.SECOND_SLAVE)
                            : Event.Target.MASTER;
            int amount = kind == Event.Kind.SET_JAR
                    ? List.of(Host.Jar.values()).indexOf(jar(mixesReleases, random))
                    : amount(kind, random);
            add(events, new Event(kind, target, random.nextInt(Position.GROUPS.size()), amount), random);
        }
        events.add(Event.Kind.HEAL_AND_FAIL.with(random.nextInt(8)));
        return new Script(setup, events);
    }

    private static Host.Jar jar(boolean mixesReleases, SplittableRandom random) {
        Host.Jar jar = List.of(Host.Jar.values()).get(random.nextInt(Host.Jar.values().length));
        return jar == Host.Jar.RELEASED && !mixesReleases ? Host.Jar.CURRENT : jar;
    }

    static int amount(Event.Kind kind, SplittableRandom random) {
        return switch (kind) {
            case PASS ->
                random.nextInt(LONG_PASS_ODDS) == 0
                        ? LONG_PASS_SLICES
                        : 1 + random.nextInt(random.nextBoolean() ? 10 : 70);
            case PRODUCE, PRODUCE_DELAYED -> 1 + random.nextInt(5);
            case RESET, RESET_IN_TIDEMARK, EDIT_FILE -> 25 * random.nextInt(5);
            default -> random.nextInt(6);
        };
    }

    /** Adds an event, with the stop that it needs, and usually with the start that follows a stop. */
    private static void add(List<Event> events, Event event, SplittableRandom random) {
        boolean needsStop = switch (event.kind()) {
            case NEW_ADDRESS,
                    FAIL_TO_START,
                    SET_JAR,
                    PUT_BACK_FILE,
                    EDIT_FILE,
                    LOSE_FILE,
                    PUT_BACK_DELAY_FILE,
                    LOSE_DELAY_FILE -> true;
            default -> event.kind().name().startsWith("USE_");
        };
        boolean crashesFirst = event.kind() == Event.Kind.PROMOTE && random.nextBoolean();
        if (needsStop || crashesFirst) {
            events.add((needsStop && random.nextBoolean() ? Event.Kind.STOP : Event.Kind.CRASH).on(event.target()));
            events.add(Event.Kind.PASS.with(10 * random.nextInt(2)));
        }
        events.add(event);
        addSequel(events, event, random);
        boolean stops = EnumSet.of(Event.Kind.STOP, Event.Kind.CRASH, Event.Kind.POWER_CUT)
                .contains(event.kind());
        if ((needsStop || stops || event.kind() == Event.Kind.PROMOTE) && random.nextInt(4) != 0) {
            events.add(Event.Kind.START.on(event.kind() == Event.Kind.PROMOTE ? Event.Target.SLAVE : event.target()));
            if (random.nextBoolean()) {
                addTraffic(events, event.target() == Event.Target.OTHER ? event.target() : Event.Target.MASTER, random);
            }
        }
        if (event.kind().name().startsWith("USE_")
                && event.kind() != Event.Kind.USE_RIGHT_STORE
                && random.nextBoolean()) {
            add(events, Event.Kind.USE_RIGHT_STORE.on(event.target()), random);
        }
    }

    /** Usually adds the events that make a fault matter, and that end it. */
    private static void addSequel(List<Event> events, Event fault, SplittableRandom random) {
        List<Event.Kind> sequel = switch (fault.kind()) {
            case DEPOSE ->
                List.of(
                        Event.Kind.PRODUCE,
                        Event.Kind.CONSUME,
                        Event.Kind.PASS,
                        Event.Kind.PROMOTE,
                        Event.Kind.CONSUME,
                        Event.Kind.PASS,
                        Event.Kind.REJOIN);
            case PAUSE ->
                List.of(
                        Event.Kind.PASS,
                        Event.Kind.PROMOTE,
                        Event.Kind.CONSUME,
                        Event.Kind.PASS,
                        Event.Kind.RESUME,
                        Event.Kind.PASS,
                        Event.Kind.REJOIN);
            case CRASH, POWER_CUT ->
                random.nextInt(4) == 0 ? List.of(Event.Kind.PASS, Event.Kind.CONSUME, Event.Kind.PASS) : List.of();
            case TIDEMARK_DOWN, TIDEMARK_FROZEN, CUT_OFF ->
                random.nextBoolean()
                        ? List.of()
                        : List.of(
                                Event.Kind.CONSUME,
                                Event.Kind.PASS,
                                Event.Kind.CRASH,
                                Event.Kind.PROMOTE,
                                Event.Kind.START,
                                Event.Kind.CONSUME,
                                Event.Kind.TIDEMARK_UP,
                                Event.Kind.PASS);
            case SET_JAR ->
                random.nextBoolean()
                        ? List.of()
                        : List.of(
                                Event.Kind.START,
                                Event.Kind.RESET_IN_TIDEMARK,
                                Event.Kind.CONSUME,
                                Event.Kind.STOP,
                                Event.Kind.SET_JAR);
            default -> List.of();
        };
        for (Event.Kind kind : sequel) {
            if (random.nextInt(6) != 0) {
                events.add(new Event(
                        kind, fault.target(), fault.group(), kind == Event.Kind.SET_JAR ? 0 : amount(kind, random)));
            }
        }
    }

    private static void addTraffic(List<Event> events, Event.Target target, SplittableRandom random) {
        List<Event.Kind> kinds = List.of(
                Event.Kind.PRODUCE,
                Event.Kind.PRODUCE_DELAYED,
                Event.Kind.CONSUME,
                Event.Kind.CONSUME_AND_FAIL,
                Event.Kind.PASS);
        for (Event.Kind kind : kinds) {
            if (random.nextInt(4) != 0) {
                events.add(new Event(kind, target, random.nextInt(Position.GROUPS.size()), amount(kind, random)));
            }
        }
    }

    /** Plays the script, and returns its violation, if any. */
    Optional<Violation> violation(Simulation simulation) {
        try {
            simulation.play(events);
            return Optional.empty();
        } catch (Violation e) {
            return Optional.of(e);
        }
    }

    Optional<Violation.Kind> failure() {
        return violation(new Simulation(setup, null)).map(violation -> violation.kind);
    }

    /** Returns a minimizer that keeps the kind of this script's failure. */
    Minimizer minimizer() {
        Optional<Violation.Kind> failure = failure();
        return new Minimizer(this, smaller -> smaller.failure().equals(failure));
    }

    /** Returns the setup, the events with the plug-in's log, and the violation. */
    String describe() {
        List<String> trace = new ArrayList<>(List.of(ScriptText.format(setup)));
        violation(new Simulation(setup, trace)).map(Violation::getMessage).ifPresent(trace::add);
        return String.join("\n", trace);
    }
}
