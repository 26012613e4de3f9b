package io.tidemark.cli.plan;

import io.tidemark.cli.output.Terminal;
import io.tidemark.client.BrokerStatus;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The brokers whose positions a plan changes. Those that use the broker plug-in apply the change themselves. */
public final class AffectedBrokers {

    private static final int NAMED_MAX = 10;

    /** A kind of change, with its effect on an attached broker. */
    public enum Change {
        RESET("A reset reaches an attached broker and its running consumers within a second, without a restart."),
        COMMIT("An attached broker gets the offsets within a second, but a running consumer may overwrite them."
                + " A reset also moves running consumers."),
        DELETE("An attached broker deletes its own copy of the offsets within a second."
                + " A consumer that keeps running commits its offsets again."),
        UNDO("The restored offsets reach an attached broker and its running consumers within a second."),
        CLONE("A clone reaches an attached broker and its running consumers within a second.");

        private final String effect;

        Change(String effect) {
            this.effect = effect;
        }
    }

    private final List<BrokerStatus> withPlugin;
    private final boolean anyWithoutPlugin;

    private AffectedBrokers(List<BrokerStatus> withPlugin, boolean anyWithoutPlugin) {
        this.withPlugin = withPlugin;
        this.anyWithoutPlugin = anyWithoutPlugin;
    }

    /** Reads the state of a plan's brokers. Call it before the change, so that a failed read has changed nothing. */
    public static AffectedBrokers read(TidemarkClient client, ChangePlan plan) throws TidemarkException {
        Set<String> inPlan = new HashSet<>();
        String previousRow = "";
        for (PlannedMove move : plan.moves()) {
            if (!move.key().row().equals(previousRow)) {
                previousRow = move.key().row();
                inPlan.add(RowKey.broker(previousRow));
            }
        }
        List<BrokerStatus> withPlugin = client.listBrokers().brokers().stream()
                .filter(broker -> inPlan.contains(broker.defaultBroker() ? "" : broker.name()))
                .toList();
        return new AffectedBrokers(withPlugin, withPlugin.size() < inPlan.size());
    }

    boolean anyWithPlugin() {
        return !withPlugin.isEmpty();
    }

    /** Returns whether a position's broker is attached. */
    boolean isAttached(PositionKey key) {
        return withPlugin.stream()
                .anyMatch(broker ->
                        broker.attached() && RowKey.isOfBroker(key.row(), broker.defaultBroker() ? "" : broker.name()));
    }

    /** Prints when and how the change reaches the brokers that use the plug-in, if there are any. */
    public void report(Terminal terminal, Change change) {
        report(terminal, true, change.effect);
        report(terminal, false, "A detached broker gets the change only when it attaches again.");
    }

    private void report(Terminal terminal, boolean attached, String effect) {
        List<String> names = withPlugin.stream()
                .filter(broker -> broker.attached() == attached)
                .map(BrokerStatus::name)
                .toList();
        if (!names.isEmpty()) {
            terminal.say((attached ? "Attached: " : "Detached: ")
                    + names.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
                    + (names.size() > NAMED_MAX ? " and " + (names.size() - NAMED_MAX) + " more. " : ". ")
                    + effect);
        }
    }

    /** Prints what remains to be done after a reset, on the brokers that do not use the plug-in. */
    public void reportHold(Terminal terminal) {
        if (anyWithoutPlugin) {
            terminal.say((withPlugin.isEmpty() ? "The" : "On brokers without the broker plug-in, the")
                    + " positions are held until a consumer reads them. Restart the consumers that are running.");
        }
    }
}
