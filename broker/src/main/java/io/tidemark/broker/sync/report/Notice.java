package io.tidemark.broker.sync.report;

/** The events that an operator must learn of, each with its cause and remedy. */
public enum Notice {
    OTHER_LOG("the broker keeps its own offsets, because Tidemark's refer to another message log. If the store is the"
            + " wrong one or is not mounted, stop the broker and start it on the right store; if the old log is lost for"
            + " good, nothing needs to be done"),
    SHORT_LOG(
            "the broker does not move forward to Tidemark's offsets, because its log lacks messages that they depend on."
                    + " That is expected after restoring a store or promoting a lagging slave; otherwise stop the broker and start"
                    + " it on the current store"),
    REPLACED_FILE(
            "the broker keeps its own offsets, because consumerOffset.json or delayOffset.json was put back, edited or"
                    + " written without the plug-in, or copied from a master that did not write to Tidemark. If"
                    + " groups were moved by mistake, restore them with: tidemark offsets reset --as-of"),
    DIVERGED(
            "the broker keeps its own offsets for some rows, because nothing shows whether they or Tidemark's were reset last: the"
                    + " broker was cut off, another copy of its store has run, or Tidemark was restored. Check that this is the right store,"
                    + " and check recent resets with: tidemark offsets history"),
    POP_RECORDS(
            "the broker keeps its own offsets, because Tidemark's depend on POP records that only the previous master"
                    + " has. To use Tidemark's offsets after a failover, set popConsumerKVServiceEnable=false"),
    UNCOPIED(
            "the broker keeps its own offsets for some rows, because it had not copied a new topic, group or consume mode from the"
                    + " previous master. Repeat those changes of the last minute on this broker"),
    OLD_FORMAT(
            "the broker keeps its own offsets, because Tidemark's were stored in an old format,"
                    + " and nothing proves their log. This ends when a master has written all of its offsets to nodes of this release"),
    NAME_CLASH(
            "the broker does not use Tidemark, because a broker with another message log has the same brokerName. Give"
                    + " each RocketMQ cluster its own broker names or its own Tidemark cluster; if the other broker is gone for"
                    + " good, run: tidemark brokers forget NAME --execute"),
    REWOUND("the broker moved many offsets back, because they had been reset. Check the resets with: tidemark offsets"
            + " history"),
    DROPPED_CHANGES(
            "the broker did not apply changes made in Tidemark, because they were meant for another store or a deleted topic, may be older than"
                    + " its own offsets or an admin tool's change, or it only observes. Repeat them if they are still wanted"),
    FAILED_CHANGES(
            "the broker could not apply changes made in Tidemark to the named rows or queues, because RocketMQ threw an exception. Find the"
                    + " exception in the broker's log, and repeat the changes for only those rows or queues"),
    OVERRULED(
            "a change made in Tidemark has replaced one that an admin tool made at the broker at about the same time. Repeat the tool's change if it is still wanted"),
    FOREIGN_OFFSETS(
            "the broker does not use Tidemark, because it only observes, and so would overwrite positions that come from an"
                    + " import or the consumer plug-in. Switch it to the full mode, which keeps the positions that the broker lacks, or"
                    + " remove them with: tidemark brokers forget NAME --delete-positions"),
    FAILED_WRITES(
            "the broker could not write to its log, so RocketMQ may have dropped timer messages or retries. Their progress is only as"
                    + " safe as on stock from now on. Check the disk and the replicas, and then restart the broker or elect another master"),
    STALLED_SLAVE("a connected slave does not keep up, so offsets are sent once the log is on this broker's disk, and a"
            + " failover to that slave will use older offsets. Check the slave and its network"),
    LATE_LOAD(
            "the broker served offsets or delivered delayed messages before it had loaded Tidemark's later offsets, so consumers may"
                    + " have repeated messages. Check that the broker reaches a majority of tidemarkServers; for a very large table, raise"
                    + " tidemarkAttachTimeoutMillis"),
    SKIPPED_POSITIONS(
            "Tidemark cannot store some of the broker's positions, so they are only as safe as in a stock broker. The"
                    + " broker's log has each reason; rename the group or topic, or raise the limit that it names"),
    NO_ROLE(
            "requests have waited for tidemarkAttachTimeoutMillis, but the broker is neither master nor slave yet. It serves its"
                    + " own offsets meanwhile, or none with tidemarkStrict=true. Check that it reaches its controller and its replicas"),
    FAILED("the plug-in has an internal error, and the broker uses its own offsets meanwhile. The broker's log has the"
            + " stack trace; restart the broker if the error persists");

    /** The first sentence says what has happened, and the rest what to do. */
    public final String text;

    Notice(String text) {
        this.text = text;
    }
}
