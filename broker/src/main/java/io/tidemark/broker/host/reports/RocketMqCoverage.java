package io.tidemark.broker.host.reports;

import io.tidemark.broker.host.dledger.DledgerQueues;
import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.release.RocketMqVersion;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.lag.Subscriber;
import io.tidemark.broker.replica.CommitPace;
import io.tidemark.broker.replica.Gap;
import io.tidemark.broker.replica.UncoveredFinder;
import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.table.RowNames;
import io.tidemark.broker.wire.ClusterGuard;
import io.tidemark.broker.wire.Forecast;
import io.tidemark.broker.wire.UncoveredKind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.jspecify.annotations.Nullable;

/** Finds the {@link Gap gaps} of a running broker in its settings, its tables and its consumers' heartbeats. */
public final class RocketMqCoverage implements UncoveredFinder {
    private static final String LIGHT_PREFIX = "%LMQ%";

    /** A broker can have millions of light message queues. */
    private static final int LIGHT_ROWS_MAX = 100_000;

    /** The delay levels that always fit into a lineage. */
    private static final int DELAY_LEVELS_MAX = 40;

    /** The broadcasting group of the proxies in cluster mode, and the pull consumer of the admin tools. */
    private static final List<String> SYSTEM_GROUPS =
            Arrays.asList("CID_DefaultHeartBeatSyncerTopic", "TOOLS_CONSUMER");

    /** Has each timer message until it is due. RocketMQ 4.9 lacks the class that names it. */
    private static final String TIMER_TOPIC = "rmq_sys_wheel_timer";

    private final BrokerController controller;
    private final Broker broker;
    private final RocketMqLog log;
    private final RocketMqVersion version;
    private final Heartbeats heartbeats;
    private final PluginSettings settings;
    private final ClusterGuard guard;
    private final @Nullable DledgerQueues dledger;
    private final boolean isInProxy;

    /** By group, for the connected pull consumers. */
    private final Map<String, CommitPace> paces = new HashMap<>();

    /** Must be called by the thread that initializes the broker: a proxy in local mode shows only in its stack. */
    public RocketMqCoverage(
            BrokerController controller,
            Broker broker,
            RocketMqLog log,
            RocketMqVersion version,
            Heartbeats heartbeats,
            PluginSettings settings,
            ClusterGuard guard,
            @Nullable DledgerQueues dledger) {
        this.controller = controller;
        this.broker = broker;
        this.log = log;
        this.version = version;
        this.heartbeats = heartbeats;
        this.settings = settings;
        this.guard = guard;
        this.dledger = dledger;
        this.isInProxy = Stream.of(Thread.currentThread().getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals("org.apache.rocketmq.proxy.ProxyStartup"));
    }

    @Override
    public void sample(long nowMillis) {
        paces.values().forEach(pace -> pace.sample(broker.offsets().rows(), nowMillis));
    }

    @Override
    public List<UncoveredKind> uncovered(boolean servesConsumers) {
        List<UncoveredKind> found = new ArrayList<>();
        if (!settings.warnings().isEmpty()) {
            found.add(Gap.MISSPELT_SETTING.found(String.join(" ", settings.warnings())));
        }
        if (guard.leadsToOneOfSeveralNodes()) {
            found.add(Gap.ONE_SERVER.found());
        }
        if (servesConsumers) {
            addLateCommits(found);
            addBroadcasting(found);
            addLightQueues(found);
            if (broker.hasFailedWrites()) {
                found.add(Gap.FAILED_WRITES.found());
            }
        } else {
            paces.clear();
        }
        if (Symbol.ROCKSDB_TIMERS.isTrue(controller.getMessageStoreConfig())) {
            found.add(Gap.ROCKSDB_TIMERS.found());
        }
        if (Symbol.ROCKSDB_TRANSACTIONS.isTrue(controller.getMessageStoreConfig())) {
            found.add(Gap.ROCKSDB_TRANSACTIONS.found());
        }
        if (broker.hasLocalPopRecords()) {
            found.add(Gap.POP_RECORDS.found());
        }
        if (dledger != null) {
            dledger.addGaps(found);
        }
        if (isInProxy) {
            found.add(Gap.LOCAL_PROXY.found());
        }
        if (Symbol.CONTROLLER_MODE.isTrue(controller.getBrokerConfig())
                && controller.getBrokerConfig().isSlaveReadEnable()
                && !Symbol.ALL_REPLICAS_ACKNOWLEDGE.isTrue(controller.getMessageStoreConfig())) {
            found.add(Gap.SLAVE_READS.found());
        }
        if (broker.deliversWhileActing()) {
            found.add(Gap.REMOTE_ESCAPE.found());
        }
        int levelsCovered = version.restartsQueues() ? 0 : DELAY_LEVELS_MAX; // both end with 4.9.3
        if (broker.delayLevels().offsets().entrySet().stream()
                .anyMatch(level -> level.getKey() > levelsCovered && level.getValue() > 0)) {
            found.add(Gap.DELAY_OFFSETS.found());
        }
        return found;
    }

    @Override
    public List<String> settings() {
        MessageStoreConfig store = controller.getMessageStoreConfig();
        boolean hasTimers = Symbol.TIMER_STORE.call(controller) != null;
        return Arrays.asList(
                "brokerRole=" + store.getBrokerRole(),
                "flushDiskType=" + store.getFlushDiskType(),
                "enableDLegerCommitLog=" + log.isCommittedByMajority(),
                "enableControllerMode=" + Symbol.CONTROLLER_MODE.isTrue(controller.getBrokerConfig()),
                "allAckInSyncStateSet=" + Symbol.ALL_REPLICAS_ACKNOWLEDGE.isTrue(store),
                "inSyncReplicas=" + Objects.toString(Symbol.ACKNOWLEDGING_REPLICAS.call(store), ""),
                "timerWheelEnable=" + hasTimers,
                "timerMessages=" + (hasTimers && log.queueEnd(TIMER_TOPIC, 0) > 0),
                "fileReservedTime=" + store.getFileReservedTime());
    }

    private void addLateCommits(List<UncoveredKind> found) {
        Map<String, Set<String>> topics = groups(Subscriber.Style.PULL);
        Map<String, Set<String>> rows = topics.isEmpty()
                ? Collections.emptyMap()
                : broker.offsets().rows().keySet().stream()
                        .filter(row -> topics.containsKey(RowNames.group(row)) && RowNames.isReplicated(row))
                        .collect(Collectors.groupingBy(RowNames::group, Collectors.toSet()));
        topics.entrySet().removeIf(group -> !rows.containsKey(group.getKey()) && !hasAny(group.getValue()));
        paces.keySet().retainAll(topics.keySet());
        Set<String> late = new HashSet<>();
        long uncommitted = 0;
        boolean isKnown = Symbol.PULL_OFFSET.exists();
        for (String group : topics.keySet()) {
            CommitPace pace = paces.computeIfAbsent(group, absent -> new CommitPace(this::fetched));
            pace.follow(rows.getOrDefault(group, Collections.emptySet()));
            if (!pace.isPrompt()) {
                late.add(group);
                uncommitted += pace.uncommitted();
                isKnown &= pace.hasPositions();
            }
        }
        if (!late.isEmpty()) {
            found.add(Gap.LATE_COMMITS.foundIn(late, isKnown ? uncommitted : Forecast.NO_FIGURE));
        }
    }

    /** RocketMQ 4.9 does not record pulls, so the queue's end stands in for them. */
    private long fetched(String row, int queueId) {
        String topic = RowNames.topic(row);
        if (Symbol.PULL_OFFSET.exists()) {
            return (Long)
                    Symbol.PULL_OFFSET.get(controller.getConsumerOffsetManager(), RowNames.group(row), topic, queueId);
        }
        // The store would create the queue of a deleted topic again.
        return log.hasTopic(topic) ? log.queueEnd(topic, queueId) : 0;
    }

    private void addBroadcasting(List<UncoveredKind> found) {
        Map<String, Set<String>> topics = groups(Subscriber.Style.BROADCASTING);
        // A consumer that is assigned its queues has no subscriptions.
        topics.values().removeIf(its -> !its.isEmpty() && !hasAny(its));
        if (!topics.isEmpty()) {
            found.add(Gap.BROADCASTING.foundIn(topics.keySet(), Forecast.NO_FIGURE));
        }
    }

    private void addLightQueues(List<UncoveredKind> found) {
        if (!Symbol.LIGHT_QUEUES.isTrue(controller.getMessageStoreConfig())) {
            return;
        }
        Object manager = controller.getConsumerOffsetManager();
        Map<?, ?> separate = Symbol.LIGHT_OFFSETS.isOf(manager) ? (Map<?, ?>) Symbol.LIGHT_OFFSETS.call(manager) : null;
        Set<String> groups = Stream.concat(
                        broker.offsets().rows().keySet().stream().filter(row -> row.startsWith(LIGHT_PREFIX)),
                        separate == null
                                ? Stream.empty()
                                : separate.keySet().stream().map(String::valueOf))
                .limit(LIGHT_ROWS_MAX)
                .map(RowNames::group)
                .collect(Collectors.toSet());
        // This manager keeps those offsets only in RocksDB.
        boolean areHidden = Objects.equals(Symbol.CONFIG_STORE.call(controller.getBrokerConfig()), "v2");
        if (!groups.isEmpty() || areHidden) {
            found.add(Gap.LIGHT_QUEUES.foundIn(groups, Forecast.NO_FIGURE));
        }
    }

    /** Returns the topics of the users' groups that have a connected consumer of a style. */
    private Map<String, Set<String>> groups(Subscriber.Style style) {
        Map<String, Set<String>> topics = heartbeats.topics(
                style, group -> Exchange.consumers(controller, group).keySet());
        topics.keySet().removeIf(group -> SYSTEM_GROUPS.contains(group) || group.startsWith("CID_RMQ_SYS_"));
        return topics;
    }

    /** A client sends the heartbeats of all its consumers to every broker that it knows, even one without their topics. */
    private boolean hasAny(Set<String> topics) {
        return topics.stream().anyMatch(log::hasTopic);
    }
}
