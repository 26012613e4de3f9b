package io.tidemark.broker.sync.port;

import io.tidemark.broker.wire.Row;
import java.util.Collection;
import java.util.Collections;
import java.util.Set;

/**
 * The broker's topics, groups and consume modes. Progress depends on them as it does on the log, but a slave copies them only every 10 to
 * 60 s. The defaults are those of a broker that lacks nothing. Thread-safe.
 */
public interface Catalog {
    /** Returns a digest of the rows that are set to POP, or 0 if none is. */
    default long popModes() {
        return 0;
    }

    /** Returns the names of the rows in which another master's progress would pass messages that this broker cannot bring back. */
    default Set<String> uncopied(Collection<Row> rows, long itsPopModes) {
        return Collections.emptySet();
    }

    /** Returns a topic that groups read, and that this slave has lacked since its start or for longer than a copy takes, or "". */
    default String missingTopic(Collection<Row> rows) {
        return "";
    }

    /**
     * Creates the missing topics to which another master has moved these rows' messages.
     *
     * @param topicDeletedPosition the end of the log when a master last deleted any topic
     */
    default void restoreTopics(Set<String> rows, long topicDeletedPosition) {}
}
