package io.tidemark.server.settings;

import io.netty.handler.ssl.ClientAuth;
import io.tidemark.advice.spelling.GroupPattern;
import io.tidemark.core.protocol.HostPort;
import io.tidemark.history.HistorySettings;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.server.lag.MeteredGroups;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** All setting keys. {@code conf/tidemark.conf} documents them for operators, and a test keeps the two in sync. */
final class Keys {

    private static final int ONE_MINUTE_MILLIS = 60_000;
    private static final int MIB = 1 << 20;
    private static final long TIB = 1L << 40;
    private static final long POSITIONS_MAX = 1_000_000_000L;

    /**
     * Fits the largest batch, 1 MiB, with its header. An oversized frame closes the connection without a response, and
     * clients would then resend it.
     */
    private static final int FRAME_BYTES_MIN = 2 * MIB;

    /** Above this value, a client limit has no practical effect. */
    private static final int LIMIT_MAX = 10_000_000;

    /** With less, a healthy cluster would reject requests during brief delays. */
    private static final int REQUEST_PARK_MILLIS_MIN = 100;

    /**
     * A commit proposed at the end of this wait has another 400 ms to complete, and must get its response within 3 s of
     * arrival.
     */
    private static final int REQUEST_PARK_MILLIS_MAX = 2_500;

    /** Ten years. */
    private static final int HISTORY_HOURS_MAX = 87_600;

    private final List<Setting<?>> all = new ArrayList<>();

    final Setting<String> nodeId = add(Setting.required("nodeId", Kinds.NODE_ID_KIND));
    final Setting<List<MemberAddress>> members = add(Setting.required("members", Kinds.MEMBERS_KIND));

    /** The defaults are placeholders; the loader substitutes this node's address in {@link #members}. */
    final Setting<String> raftListenAddress =
            add(Setting.optional("raftListenAddress", "<host in members>", Kinds.HOST_KIND));

    final Setting<Integer> raftListenPort =
            add(Setting.optional("raftListenPort", "<port in members>", Kinds.integer("a port", 1, 65_535)));

    final Setting<Path> storePathRootDir = add(Setting.required("storePathRootDir", Kinds.PATH_KIND));

    /** The default is a placeholder; the loader substitutes the directory. */
    final Setting<Path> logPath = add(Setting.optional("logPath", "<storePathRootDir>/raft", Kinds.PATH_KIND));

    final Setting<Boolean> waitWhenEmpty = add(Setting.optional("waitWhenEmpty", "false", Kinds.BOOLEAN_KIND));

    final Setting<String> listenAddress = add(Setting.optional("listenAddress", "127.0.0.1", Kinds.HOST_KIND));
    final Setting<Integer> listenPort = port("listenPort", 10_911);

    /** The default is a placeholder; the loader substitutes the address and port. */
    final Setting<HostPort> advertisedAddress =
            add(Setting.optional("advertisedAddress", "<listenAddress>:<listenPort>", Kinds.HOST_PORT_KIND));

    final Setting<TlsMode> tlsServerMode =
            add(Setting.optional("tls.server.mode", "disabled", Kinds.word(TlsMode.class)));
    final TlsFileKeys tlsServer = tlsFiles("tls.server");
    final Setting<ClientAuth> tlsServerClientAuth =
            add(Setting.optional("tls.server.need.client.auth", "none", Kinds.word(ClientAuth.class)));

    final Setting<Optional<Path>> accountsPath = add(Setting.optional("accountsPath", "", Kinds.FILE_KIND));

    final Setting<Boolean> allowAnyoneToChangeOffsets =
            add(Setting.optional("allowAnyoneToChangeOffsets", "false", Kinds.BOOLEAN_KIND));

    final Setting<String> brokerName = add(Setting.optional("brokerName", "", Kinds.BROKER_KIND));

    final Setting<Integer> connectionsMax = number("connectionsMax", 4_096, "connections", 1, 1_000_000);
    final Setting<Integer> connectionsPerAddressMax = limit("connectionsPerAddressMax", "connections");
    final Setting<Integer> connectionsPerAccountMax = limit("connectionsPerAccountMax", "connections");
    final Setting<Integer> commitsPerSecondPerAddressMax = limit("commitsPerSecondPerAddressMax", "positions");
    final Setting<Integer> commitsPerSecondPerAccountMax = limit("commitsPerSecondPerAccountMax", "positions");
    final Setting<Integer> newPositionsPerHourPerAddressMax = limit("newPositionsPerHourPerAddressMax", "positions");
    final Setting<Integer> connectionIdleSeconds = number("connectionIdleSeconds", 120, "seconds", 1, 86_400);
    final Setting<Integer> connectionRequestsMax = number("connectionRequestsMax", 16_384, "requests", 1, 1_000_000);
    final Setting<Integer> connectionRequestBytesMax =
            number("connectionRequestBytesMax", 8 * MIB, "bytes", 1_024, 1_024 * MIB);
    final Setting<Integer> frameBytesMax = number("frameBytesMax", 16 * MIB, "bytes", FRAME_BYTES_MIN, 16 * MIB);
    final Setting<Integer> stalledBytesMax = number("stalledBytesMax", 128 * MIB, "bytes", 4_096, 1_024 * MIB);
    final Setting<Integer> writeBufferHighBytes = number("writeBufferHighBytes", MIB, "bytes", 1_024, 1_024 * MIB);
    final Setting<Integer> writeBufferLowBytes = number("writeBufferLowBytes", MIB / 2, "bytes", 512, 1_024 * MIB);
    final Setting<Integer> serverWorkerThreads = number("serverWorkerThreads", 2, "threads", 1, 256);

    final Setting<String> httpAddress = add(Setting.optional("httpAddress", "127.0.0.1", Kinds.HOST_KIND));
    final Setting<Integer> httpPort = port("httpPort", 10_913);
    final Setting<List<String>> httpHostNames = add(Setting.optional("httpHostNames", "", Kinds.HOSTS_KIND));

    /** Only an assertion: the loader checks that it agrees with {@link #accountsPath}. */
    final Setting<Boolean> httpAuthentication =
            add(Setting.optional("httpAuthentication", "<whether accountsPath is set>", Kinds.BOOLEAN_KIND));

    final Setting<Boolean> tlsHttpEnable = add(Setting.optional("tls.http.enable", "false", Kinds.BOOLEAN_KIND));
    final TlsFileKeys tlsHttp = tlsFiles("tls.http");

    final Setting<Integer> groupMetricsMax = number("groupMetricsMax", 1_000, "groups", 0, 100_000);
    final Setting<List<GroupPattern>> groupMetricsInclude =
            add(Setting.optional("groupMetricsInclude", "*", Kinds.GROUP_PATTERNS_KIND));
    final Setting<List<GroupPattern>> groupMetricsExclude =
            add(Setting.optional("groupMetricsExclude", "", Kinds.GROUP_PATTERNS_KIND));
    final Setting<List<MeteredGroups.Limit>> groupLagLimits =
            add(Setting.optional("groupLagLimits", "", Kinds.LAG_LIMITS_KIND));
    final Setting<Boolean> groupTopicMetrics = add(Setting.optional("groupTopicMetrics", "false", Kinds.BOOLEAN_KIND));
    final Setting<Integer> slowCommitMillis = number("slowCommitMillis", 1_000, "milliseconds", 0, ONE_MINUTE_MILLIS);

    final Setting<Boolean> tlsRaftEnable = add(Setting.optional("tls.raft.enable", "false", Kinds.BOOLEAN_KIND));
    final TlsFileKeys tlsRaft = tlsFiles("tls.raft");

    final Setting<Integer> electionTimeoutMillis =
            number("electionTimeoutMillis", 300, "milliseconds", 50, ONE_MINUTE_MILLIS);
    final Setting<Integer> electionJitterMillis =
            number("electionJitterMillis", 100, "milliseconds", 1, ONE_MINUTE_MILLIS);
    final Setting<Integer> requestParkMillis =
            number("requestParkMillis", 2_500, "milliseconds", REQUEST_PARK_MILLIS_MIN, REQUEST_PARK_MILLIS_MAX);
    final Setting<Integer> proposalWindowEntries = number("proposalWindowEntries", 8, "entries", 1, 256);
    final Setting<Integer> batchCommitsMax = number("batchCommitsMax", 1_024, "positions", 1, 65_536);
    final Setting<Integer> queuedCommitsMax = number("queuedCommitsMax", 65_536, "positions", 1, 10_000_000);
    final Setting<Long> queuedBytesMax = bytes("queuedBytesMax", 64L * MIB, 2L * MIB);
    final Setting<Long> positionsMax = add(
            Setting.optional("positionsMax", "20000000", Kinds.bigInteger("a number of positions", 1, POSITIONS_MAX)));
    final Setting<Long> positionsReserved = add(
            Setting.optional("positionsReserved", "0", Kinds.bigInteger("a number of positions", 0, POSITIONS_MAX)));
    final Setting<Integer> flushConsumerOffsetInterval =
            number("flushConsumerOffsetInterval", 5_000, "milliseconds", 100, 60 * ONE_MINUTE_MILLIS);
    final Setting<Long> logFreeBytesMin = bytes("logFreeBytesMin", 16L * MIB, 0);
    final Setting<Long> snapshotReserveBytes = bytes("snapshotReserveBytes", MIB, 0);
    final Setting<Long> logBytesMax = bytes("logBytesMax", 1_024L * MIB, MIB);
    final Setting<Boolean> sync = add(Setting.optional("sync", "true", Kinds.BOOLEAN_KIND));

    final Setting<Integer> historyRetentionHours = number("historyRetentionHours", 168, "hours", 0, HISTORY_HOURS_MAX);
    final Setting<Long> historyBytesMax = bytes("historyBytesMax", HistorySettings.DEFAULT.bytesMax(), 16L * MIB);

    /** All keys, in the order of the file. */
    List<Setting<?>> all() {
        return List.copyOf(all);
    }

    private Setting<Integer> port(String name, int defaultValue) {
        return add(Setting.optional(name, Integer.toString(defaultValue), Kinds.integer("a port", 0, 65_535)));
    }

    private Setting<Integer> number(String name, int defaultValue, String unit, int least, int most) {
        return add(Setting.optional(
                name, Integer.toString(defaultValue), Kinds.integer("a number of " + unit, least, most)));
    }

    /** Adds a per-client limit, which defaults to 0 (unlimited). */
    private Setting<Integer> limit(String name, String unit) {
        return number(name, 0, unit, 0, LIMIT_MAX);
    }

    private Setting<Long> bytes(String name, long defaultValue, long least) {
        return add(
                Setting.optional(name, Long.toString(defaultValue), Kinds.bigInteger("a number of bytes", least, TIB)));
    }

    private TlsFileKeys tlsFiles(String port) {
        return new TlsFileKeys(
                add(Setting.optional(port + ".certPath", "", Kinds.FILE_KIND)),
                add(Setting.optional(port + ".keyPath", "", Kinds.FILE_KIND)),
                add(Setting.optional(port + ".keyPassword", "", Kinds.TEXT_KIND)),
                add(Setting.optional(port + ".trustCertPath", "", Kinds.FILE_KIND)));
    }

    private <T> Setting<T> add(Setting<T> setting) {
        all.add(setting);
        return setting;
    }
}
