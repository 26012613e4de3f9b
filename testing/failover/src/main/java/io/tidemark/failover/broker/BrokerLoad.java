package io.tidemark.failover.broker;

import io.tidemark.testkit.history.Verdict;
import java.util.List;

/** Clients that send the broker plug-in's requests while a fault runs. The fault's thread owns this object. */
public interface BrokerLoad extends AutoCloseable {

    /** Waits until the cluster has served more requests of each kind that the clients are sending. */
    void awaitProgress();

    /** Stops the clients and makes the final reads. The cluster must be healthy. */
    void finish();

    /** Returns the recording of each broker. */
    List<BrokerRecorder> recorders();

    /** Runs the checkers on everything recorded so far. */
    List<Verdict> verdicts();

    /** Describes what the clients did, with counts. */
    String summary();

    /** Stops the clients. */
    @Override
    void close();
}
