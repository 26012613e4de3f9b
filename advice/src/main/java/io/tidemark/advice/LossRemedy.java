package io.tidemark.advice;

import java.util.ArrayList;
import java.util.List;

/** What removes a {@link Loss} without Tidemark, and what that costs. */
record LossRemedy(String text, String cost) {
    static final String UNCONFIRMED_READS =
            "A smaller risk remains: consumers can read messages that no slave has confirmed, and then skip as many.";

    static final LossRemedy ALL_ACKNOWLEDGE = new LossRemedy(
            "Set allAckInSyncStateSet=true on each replica.",
            "Each send waits for the slaves. When a slave fails, sends can time out until it leaves the"
                    + " SyncStateSet, which takes 15 to 20 s by default. The controller must keep"
                    + " enableElectUncleanMaster=false.");

    static final LossRemedy UPGRADE =
            new LossRemedy("Upgrade to RocketMQ 5.5.1 or later.", "Each replica must be restarted once.");

    static final LossRemedy DLEDGER_REPAIR = new LossRemedy(
            "No setting prevents it. After each crash, rebuild the replica's queues before it leads; see"
                    + " docs/reference/rocketmq-bugs.md.",
            "The repair is manual, and reads the replica's whole log.");

    /**
     * Returns the remedy for a broker without an elected slave.
     *
     * @param replication the settings that make the master wait for a slave, if it does not yet
     */
    static LossRemedy synchronous(List<String> replication, boolean needsFlush) {
        List<String> settings = new ArrayList<>(replication);
        if (needsFlush) {
            settings.add("flushDiskType=SYNC_FLUSH");
        }
        String last = settings.remove(settings.size() - 1);
        String awaited = replication.isEmpty() ? "the disk" : needsFlush ? "a slave and the disk" : "a slave";
        return new LossRemedy(
                "Set " + (settings.isEmpty() ? "" : String.join(", ", settings) + " and ") + last + " on the master.",
                "Each send waits for " + awaited + ", which lowers the throughput."
                        + (replication.isEmpty() ? "" : " While no slave is up, no send returns SEND_OK."));
    }

    /** Without a controller, a master serves a message to consumers before a slave has it. */
    LossRemedy withUnconfirmedReads() {
        return new LossRemedy(text, cost + " " + UNCONFIRMED_READS);
    }
}
