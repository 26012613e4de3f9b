package io.tidemark.raft.storage;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Tracks the configurations in the log and in the newest snapshot. JRaft notifies its state machine only of joint
 * changes, and not of learners, so the log storage maintains this history instead. Thread-safe.
 */
public final class ConfigurationHistory {

    private final NavigableMap<Long, Configuration> byIndex = new TreeMap<>();

    ConfigurationHistory() {}

    /**
     * One configuration.
     *
     * @param index its log index, or the index of the snapshot that contained it
     * @param configuration the members; during a joint change, includes the old and the new voters
     */
    public record Entry(long index, Configuration configuration) {}

    /** Returns Raft's current configuration, committed or not; empty before the first one. */
    public synchronized Optional<Entry> latest() {
        return entry(byIndex.lastEntry());
    }

    void appended(ConfigurationEntry entry) {
        Configuration both = entry.getConf().copy();
        for (PeerId old : entry.getOldConf().getPeers()) {
            both.addPeer(old);
        }
        put(entry.getId().getIndex(), both);
    }

    /** Records the configuration of a loaded snapshot, and discards earlier configurations. */
    public synchronized void snapshotLoaded(long index, Configuration configuration) {
        byIndex.headMap(index, true).clear();
        byIndex.put(index, configuration);
    }

    /** Discards the configurations after this index, because the log was truncated. */
    synchronized void suffixDropped(long lastIndexKept) {
        byIndex.tailMap(lastIndexKept, false).clear();
    }

    private synchronized void put(long index, Configuration configuration) {
        byIndex.put(index, configuration);
    }

    private static Optional<Entry> entry(Map.@org.jspecify.annotations.Nullable Entry<Long, Configuration> found) {
        return found == null ? Optional.empty() : Optional.of(new Entry(found.getKey(), found.getValue()));
    }
}
