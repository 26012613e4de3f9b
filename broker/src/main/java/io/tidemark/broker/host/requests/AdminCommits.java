package io.tidemark.broker.host.requests;

import static java.util.Collections.singleton;

import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.sync.table.Rows;
import io.tidemark.broker.wire.AdminCommand;
import io.tidemark.broker.wire.AdminCommand.Kind;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the synchronous commits with which admin tools reset and clone groups. docs/internals/broker-plugin.md has the
 * requests of each command. Thread-safe.
 */
final class AdminCommits {
    static final String RESET = "reset at the broker";

    private final Supplier<Map<String, ? extends Map<Integer, Long>>> table;

    private final Function<String, Map<Integer, Long>> pulled;

    /** @param pulled returns how far a row's consumers have pulled, by queue id */
    AdminCommits(
            Supplier<Map<String, ? extends Map<Integer, Long>>> table, Function<String, Map<Integer, Long>> pulled) {
        this.table = table;
        this.pulled = pulled;
    }

    static String cloneReason(String source) {
        return "cloned at the broker from group " + source;
    }

    /**
     * Returns the command to which a commit from an unregistered connection belongs, or null if it is an ordinary commit.
     *
     * @param namesBroker whether the request has a broker name, as those of consumers have since RocketMQ 4.9.5
     */
    @Nullable
    AdminCommand commandOf(AdminSession session, String row, int queueId, long offset, boolean namesBroker) {
        String group = RowNames.group(row);
        String source = session.inspectedGroup();
        Object position = Arrays.<Object>asList(row, queueId);
        if (!source.isEmpty() && session.takeLookUp(row, queueId, offset)) {
            return session.continued(Kind.RESET, row, RESET, singleton(position));
        }
        // The source may have advanced since it was read, and a queue without an offset was reported as 0.
        if (!source.isEmpty()
                && !source.equals(group)
                && session.hasRead(offset)
                && offset <= Math.max(0, Rows.offset(table.get(), RowNames.of(RowNames.topic(row), source), queueId))) {
            return session.continued(Kind.CLONE, group, cloneReason(source), singleton(position));
        }
        long stored = Rows.offset(table.get(), row, queueId);
        boolean skips = stored >= 0
                && offset > stored
                && (source.equals(group) || isUnpulled(row, queueId, offset, namesBroker));
        boolean isReset = session.isConsumer() ? (!namesBroker && offset < stored) : (offset < stored || skips);
        return isReset ? session.continued(Kind.RESET, row, RESET, singleton(position)) : null;
    }

    /**
     * Recognizes {@code updateConsumeOffset}. A program that commits for its consumers only confirms what they have pulled. Before the
     * group's first pull, only a request in the form of the admin API counts.
     */
    private boolean isUnpulled(String row, int queueId, long offset, boolean namesBroker) {
        long pulledTo = pulled.apply(row).getOrDefault(queueId, -1L);
        return pulledTo < 0 ? namesBroker : offset > pulledTo;
    }
}
