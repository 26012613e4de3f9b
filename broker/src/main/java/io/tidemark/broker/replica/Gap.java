package io.tidemark.broker.replica;

import io.tidemark.broker.wire.Forecast;
import io.tidemark.broker.wire.Texts;
import io.tidemark.broker.wire.UncoveredKind;
import java.util.Collections;
import java.util.Set;

/**
 * A kind of progress that the plug-in does not protect, or a risk in its settings. Nodes only pass the texts on.
 */
public enum Gap {
    LATE_COMMITS(
            "Pull consumers that have not been seen to commit after each poll. With a timer, they repeat up to 10 s of messages.",
            "Commit after each poll: setAutoCommit(false), and commit(assignment(), true)."),
    BROADCASTING(
            "Broadcasting consumers keep their offsets in their own files, not in Tidemark.",
            "Keep those files on a durable disk, or give each consumer a clustering group of its own."),
    LIGHT_QUEUES(
            "The offsets of light message queues and lite topics stay in the broker, so their messages repeat as on stock.",
            "Use ordinary topics and groups where repeats matter."),
    POP_RECORDS(
            "With popConsumerKVServiceEnable, POP's unacknowledged messages are recorded only in a local RocksDB.",
            "Set popConsumerKVServiceEnable=false, and restart the broker."),
    ROCKSDB_TIMERS(
            "With timerRocksDBEnable, the progress of timer messages stays in the broker, so they repeat as on stock.",
            "Use the file-based timer wheel where repeats matter."),
    ROCKSDB_TRANSACTIONS(
            "With transRocksDBEnable, the progress of transaction checks stays in the broker, so they repeat as on stock.",
            "Use the default transaction store where repeats matter."),
    ROCKSDB_QUEUES(
            "A crash can drop messages from a DLedger replica's queues, and the plug-in does not repair queues in RocksDB.",
            "Use the default queue files, or check the verdict after each crash."),
    REUSED_OFFSETS(
            "A DLedger leader has given new messages offsets that were in use, so this replica cannot deliver them. That leader was damaged, or a topic or group was deleted only there.",
            "Let the consumers catch up. Then repair the damaged replica, or delete the topic on each replica with the admin API, and create it again."),
    LOCAL_PROXY(
            "A proxy in local mode bypasses the plug-in, so its consumers can repeat or skip messages just after a takeover.",
            "Run the proxy in cluster mode."),
    SLAVE_READS(
            "With slaveReadEnable, a consumer that survives an election can skip messages as on stock, if a slave follows the new master.",
            "Set allAckInSyncStateSet=true or slaveReadEnable=false."),
    REMOTE_ESCAPE(
            "With enableRemoteEscape, a returning master can repeat the delayed messages that its acting slave has delivered.",
            "Keep consumers idempotent, or set enableRemoteEscape=false so that those messages wait for the master."),
    DELAY_OFFSETS(
            "Before RocketMQ 4.9.4, and above delay level 40, delayed messages and retries can repeat as on stock.",
            "Use RocketMQ 4.9.4 or newer, with at most 40 delay levels."),
    FAILED_WRITES(
            "The master has failed to write to its log. Since then, delayed and timer messages, retries and transactions can repeat as on stock.",
            "Check the disk and the replicas, and then restart the broker or elect another master."),
    MISSPELT_SETTING("The plug-in ignores a misspelt setting.", "Correct or remove it, and restart the broker."),
    ONE_SERVER(
            "tidemarkServers leads to only one of Tidemark's nodes. While that node is down, no failover is protected.",
            "List all nodes, unless that address is a load balancer's."),
    UNCHECKED(
            "There may be more to fix, because the plug-in's search for it has failed.",
            "Its broker.log has the stack trace.");

    public final String description;
    public final String remedy;

    Gap(String description, String remedy) {

        this.description = description;
        this.remedy = remedy;
    }

    /** Returns this gap as an exception of the whole replica. */
    public UncoveredKind found() {
        return foundIn(Collections.emptySet(), Forecast.NO_FIGURE);
    }

    /** As {@link #found()}, with sentences that follow the description. */
    public UncoveredKind found(String details) {
        return new UncoveredKind(
                Texts.label(this), description + ' ' + details, remedy, Collections.emptySet(), Forecast.NO_FIGURE);
    }

    /** Returns this gap as an exception of some groups. */
    public UncoveredKind foundIn(Set<String> groups, long repeats) {
        return new UncoveredKind(Texts.label(this), description, remedy, groups, repeats);
    }
}
