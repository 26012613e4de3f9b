package io.tidemark.broker.host.progress;

import io.tidemark.broker.gain.Readers;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.DelayLevels;
import io.tidemark.broker.sync.port.Role;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.rocketmq.store.DispatchRequest;
import org.jspecify.annotations.Nullable;

/**
 * Finds in a slave's log what its master's own services have written since the slave last copied their progress. A stock slave would write
 * those messages again. The cursors cannot tell their number, because most of the work between two cursors writes nothing. Thread-safe.
 */
public final class OwnWrites {
    private static final String HALF_TOPIC = "RMQ_SYS_TRANS_HALF_TOPIC";
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long POPS_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final Pattern MILLIS = Pattern.compile("[0-9]{1,18}");

    /** The id of a POP checkpoint is topic@queue@offset@group@time@broker@ck. */
    private static final Pattern CHECKPOINT = Pattern.compile("(?:[^@]*@){3}([^@]*)@.*");

    private final Broker broker;
    private final Readers readers = new Readers(System.nanoTime());
    private final Map<String, Long> poppedNanos = new ConcurrentHashMap<>();

    // The following fields are guarded by this.
    private final NavigableMap<Long, Long> timersByDueTime = new TreeMap<>();
    private final Uncopied retries = new Uncopied();
    private final Uncopied checks = new Uncopied();
    private final Uncopied commits = new Uncopied();

    private volatile boolean isSlave;
    private long polledNanos = System.nanoTime();

    /** The writes of a service since its row in the offset table last changed. */
    private static final class Uncopied {
        long writes;
        int rowHash;

        void follow(@Nullable Map<Integer, Long> row) {
            int hash = Objects.hashCode(row);
            writes = hash == rowHash ? writes : 0;
            rowHash = hash;
        }
    }

    public OwnWrites(Broker broker) {
        this.broker = broker;
    }

    /** Runs for each message, on the thread that builds the queues, so it must not block. */
    public void dispatch(DispatchRequest message) {
        String topic = message.getTopic();
        String id = message.getUniqKey();
        Map<String, String> properties = message.getPropertiesMap();
        String target = properties != null && isScheduled(topic, properties) ? properties.get("REAL_TOPIC") : null;
        if (target != null && !isSystem(target)) {
            readers.scheduled(target);
        }
        if (isSystem(topic) && !topic.equals(HALF_TOPIC)) {
            Matcher checkpoint = id != null && id.endsWith("@ck") ? CHECKPOINT.matcher(id) : null;
            if (checkpoint != null && checkpoint.matches()) {
                poppedNanos.put(checkpoint.group(1), System.nanoTime());
            }
        } else if (isSlave && properties != null && !topic.equals(DelayLevels.TOPIC)) {
            count(topic, properties);
        }
    }

    private static boolean isSystem(String topic) {
        return topic.regionMatches(true, 0, "rmq_sys_", 0, "rmq_sys_".length());
    }

    private static boolean isScheduled(String topic, Map<String, String> properties) {
        return topic.equals(DelayLevels.TOPIC)
                || topic.equals("rmq_sys_wheel_timer")
                || (topic.equals(HALF_TOPIC) && properties.containsKey("TRANSACTION_CHECK_TIMES"));
    }

    /** A retry or a dead letter inherits the properties of its message. */
    private synchronized void count(String topic, Map<String, String> properties) {
        String due = properties.get("TIMER_OUT_MS");
        if (topic.startsWith("%")) {
            retries.writes += topic.startsWith("%RETRY%") && properties.containsKey("1ST_POP_TIME") ? 1 : 0;
        } else if (due != null && MILLIS.matcher(due).matches()) {
            timersByDueTime.merge(Long.valueOf(due), 1L, Long::sum);
        } else if (properties.containsKey("TRANSACTION_CHECK_TIMES")) {
            (topic.equals(HALF_TOPIC) ? checks : commits).writes++;
        }
    }

    /** Must be polled by one thread at a time. */
    public void follow(Role role) {
        isSlave = role.equals(Role.SLAVE);
        long now = System.nanoTime();
        if (now - polledNanos >= POLL_NANOS) {
            polledNanos = now;
            readers.follow(broker.offsets().rows(), now);
            poppedNanos.values().removeIf(popped -> now - popped >= POPS_NANOS);
            if (isSlave) {
                dropCopied(broker.ownServices().stream()
                        .filter(service -> service.name().equals("timer"))
                        .mapToLong(service -> service.cursor().first)
                        .sum());
            }
        }
    }

    /** @param timerMillis the time from which the slave would deliver timer messages, or 0 if that is unknown */
    private synchronized void dropCopied(long timerMillis) {
        timersByDueTime.headMap(timerMillis == 0 ? Long.MAX_VALUE : timerMillis).clear();
        retries.follow(
                broker.offsets().rows().get("rmq_sys_REVIVE_LOG_" + broker.cluster() + "@CID_RMQ_SYS_REVIVE_GROUP"));
        Map<Integer, Long> checked = broker.offsets().rows().get(HALF_TOPIC + "@CID_RMQ_SYS_TRANS");
        checks.follow(checked);
        commits.follow(checked);
    }

    public synchronized long uncopied() {
        // A commit can answer a check from before the copy, and a check can end in a rollback. Neither repeats.
        return retries.writes
                + deliveries(Math.min(checks.writes, commits.writes)
                        + timersByDueTime.values().stream()
                                .mapToLong(Long::longValue)
                                .sum());
    }

    public boolean pops(String group) {
        return poppedNanos.containsKey(group);
    }

    public long deliveries(long messages) {
        return readers.deliveries(messages);
    }
}
