package io.tidemark.cli.plan;

import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.HistoryEvent.Kind;
import io.tidemark.client.Objection;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlanCheck;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The brokers whose positions a plan changes. Those that use the broker plug-in apply the change themselves. */
public final class AffectedBrokers {

    /** The sentence that follows each promise about a broker, because some clients take minutes to follow it. */
    private static final String CONSUMERS_FOLLOW = "Any running consumers follow later, with their next pull.";

    /** A kind of change, with its effect on an attached broker. */
    public enum Change {
        RESET(Kind.RESET, "A reset reaches an attached broker first. " + CONSUMERS_FOLLOW),
        SET(Kind.SET, "An attached broker gets the offsets as a reset. " + CONSUMERS_FOLLOW),
        IMPORT(Kind.IMPORT, SET.effect),
        DELETE(
                Kind.DELETE,
                "An attached broker deletes its own copy of the offsets."
                        + " A consumer that keeps running commits its offsets again."),
        UNDO(Kind.UNDO, "The restored offsets reach an attached broker first. " + CONSUMERS_FOLLOW),
        CLONE(Kind.CLONE, "A clone reaches an attached broker first. " + CONSUMERS_FOLLOW);

        private final Kind kind;
        private final String effect;

        Change(Kind kind, String effect) {
            this.kind = kind;
            this.effect = effect;
        }
    }

    private final List<BrokerStatus> withPlugin;

    /** The brokers in the plan, by their names in position keys. */
    private final Set<String> planned;

    private final Change change;
    private final Optional<Objection> objection;

    private AffectedBrokers(
            List<BrokerStatus> claimed, Set<String> planned, Change change, Optional<Objection> objection) {
        this.change = change;
        this.objection = objection;

        this.withPlugin = claimed.stream()
                .filter(broker -> planned.contains(keyName(broker)))
                .toList();
        this.planned = planned;
    }

    /** Reads the state of a plan's brokers. Call it before the change, so that a failed read has changed nothing. */
    public static AffectedBrokers read(TidemarkClient client, Operation operation, Change change, ChangePlan plan)
            throws TidemarkException {
        Set<String> planned = plan.moves().stream()
                .map(move -> RowKey.broker(move.key().row()))
                .collect(Collectors.toSet());
        List<BrokerStatus> claimed = client.listBrokers().brokers();
        return new AffectedBrokers(claimed, planned, change, PlanCheck.objection(operation, change.kind, plan.moves()));
    }

    private static String keyName(BrokerStatus broker) {
        return broker.defaultBroker() ? "" : broker.name();
    }

    /** Returns the planned positions that the nodes would reject. */
    public List<PositionKey> lacking() {
        return objection.map(Objection::lacking).orElse(List.of());
    }

    /** Returns why the nodes would reject the plan, for {@link PlanOptions#requireNo}, or "". */
    public String objection() {
        return objection.map(found -> new FreeText(found.reason()).toString()).orElse("");
    }

    Set<String> attachedNames() {
        return withPlugin.stream()
                .filter(BrokerStatus::attached)
                .map(BrokerStatus::name)
                .collect(Collectors.toSet());
    }

    /** Returns whether a position's broker uses the broker plug-in. */
    boolean hasPlugin(PositionKey key) {
        return withPlugin.stream().anyMatch(broker -> RowKey.isOfBroker(key.row(), keyName(broker)));
    }

    /** Returns whether a position's broker is attached. */
    boolean isAttached(PositionKey key) {
        return withPlugin.stream()
                .anyMatch(broker -> broker.attached() && RowKey.isOfBroker(key.row(), keyName(broker)));
    }

    /** Returns the names of the detached brokers that have any of these positions. */
    List<String> detachedNames(List<PositionKey> keys) {
        return withPlugin.stream()
                .filter(broker -> !broker.attached()
                        && keys.stream().anyMatch(key -> RowKey.isOfBroker(key.row(), keyName(broker))))
                .map(BrokerStatus::name)
                .toList();
    }

    /** Prints when and how the change reaches the brokers that use the plug-in, unless the plan has an objection. */
    public void report(Terminal terminal, Terminal explanations) {
        if (!objection().isEmpty()) {
            return;
        }
        report(change == Change.DELETE ? terminal : explanations, "Attached", BrokerStatus::attached, change.effect);
        report(
                terminal,
                "Detached",
                broker -> !broker.attached(),
                "A detached broker gets the change only when it attaches again.");
    }

    private void report(Terminal terminal, String label, Predicate<BrokerStatus> chosen, String effect) {
        List<String> names =
                withPlugin.stream().filter(chosen).map(BrokerStatus::name).toList();
        if (!names.isEmpty()) {
            terminal.say(label + ": " + Words.some(names) + ". " + effect);
        }
    }

    /** Prints what remains to be done after a reset, on the brokers that do not use the plug-in. */
    public void reportHold(Terminal terminal) {
        if (withPlugin.size() < planned.size()) {
            terminal.say((withPlugin.isEmpty() ? "The" : "On brokers without the broker plug-in, the")
                    + " positions are held until a consumer reads them. Restart the consumers that are running.");
        }
    }
}
