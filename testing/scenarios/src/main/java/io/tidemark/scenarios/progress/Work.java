package io.tidemark.scenarios.progress;

import io.tidemark.scenarios.rocketmq.Broker;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Numbered messages of which a service of the broker must write one copy each. Owned by one thread. */
interface Work {
    /** The number of messages that are finished before the failure. */
    int FINISHED = 40;

    /** The number of messages that are pending at the failure. */
    int PENDING = 10;

    /** For how long such a message waits, which is longer than a failover takes. */
    Duration WAIT = Duration.ofSeconds(25);

    /** Returns the messages in words. */
    String label();

    /** Creates the topics and groups on a running master. */
    void prepare(Broker master) throws IOException;

    /** Sends the messages that are to be finished before the failure. */
    void begin(Broker master) throws Exception;

    /** Whether the log shows those as finished. */
    boolean isFinished(Broker master) throws IOException;

    /** Leaves some more messages pending. */
    void leavePending(Broker master) throws Exception;

    /** Lets the pending messages finish, and sends no more. */
    default void end() throws InterruptedException {}

    /** Returns the ids of all messages that must get a copy in this broker's log. */
    Set<Long> expected(Broker master) throws IOException;

    /** Returns an id for each copy in the broker's log. */
    List<Long> copies(Broker master) throws IOException;

    /** Returns how many copies the plug-in may write again. If any, that number depends on timing. */
    default int repeatsMax() {
        return 0;
    }

    /** Whether a repeat of this message counts. */
    default boolean mustNotRepeat(long id) {
        return id < FINISHED;
    }
}
