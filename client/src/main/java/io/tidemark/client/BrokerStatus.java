package io.tidemark.client;

import java.time.Duration;

/**
 * A broker that has a claim: the record of which process may write its positions as master.
 *
 * @param name the broker's {@code brokerName}
 * @param defaultBroker whether this is the cluster's default broker, which position keys name as ""
 * @param attached whether the broker has written in the last 10 s, and has not reported a clean stop; a running master writes at least once a second
 * @param owner the address of the process that holds the claim
 * @param epoch RocketMQ's master epoch or DLedger term; 0 if the broker has neither
 * @param acting whether the owner is a slave acting as master
 * @param token the revision at which the claim was made
 * @param lastWriteAge the time since the claim or its last write
 * @param skipped the number of the broker's positions that Tidemark rejected
 * @param unseenChanges the number of changes made in Tidemark that the broker has not confirmed yet
 */
public record BrokerStatus(
        String name,
        boolean defaultBroker,
        boolean attached,
        String owner,
        long epoch,
        boolean acting,
        long token,
        Duration lastWriteAge,
        long skipped,
        long unseenChanges) {}
