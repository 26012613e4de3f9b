package io.tidemark.server.settings;

import io.tidemark.advice.spelling.NearestName;
import io.tidemark.core.protocol.HostPort;
import io.tidemark.history.HistorySettings;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.StoreSettings.BindAddress;
import io.tidemark.server.lag.MeteredGroups;
import io.tidemark.server.settings.SettingsFile.Entry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the settings from a file, the environment and overrides; single use. It validates every key before using any,
 * so that all problems are reported together, in file order.
 */
final class SettingsLoader {

    private static final Logger LOG = LoggerFactory.getLogger(SettingsLoader.class);

    private final Keys keys = new Keys();
    private final TlsLoader tls = new TlsLoader(keys, this);
    private final Optional<Path> file;
    private final Map<String, Entry> entries = new LinkedHashMap<>();
    private final List<Problem> problems = new ArrayList<>();

    private SettingsLoader(Optional<Path> file) {
        this.file = file;
    }

    static ServerSettings load(
            Optional<Path> file, Map<String, String> environment, Map<String, String> overrides, boolean form)
            throws SettingsException {
        SettingsLoader loader = new SettingsLoader(file);
        if (file.isPresent()) {
            loader.collect(SettingsFile.read(file.get()));
        }
        loader.collect(SettingsEnvironment.read(environment, loader.keys.all()));
        loader.collect(overrides);
        loader.check();
        return loader.settings(form);
    }

    private void collect(SettingsFile settingsFile) {
        // Logged before the checks, because a warning often explains why one of them fails.
        settingsFile.warnings().forEach(LOG::warn);
        problems.addAll(settingsFile.problems());
        for (Entry entry : settingsFile.entries()) {
            Entry earlier = entries.putIfAbsent(entry.key(), entry);
            if (earlier != null) {
                problem(entry, "the key only once, but it is also set at " + earlier.place());
            }
        }
    }

    private void collect(SettingsEnvironment environment) {
        environment.warnings().forEach(LOG::warn);
        problems.addAll(environment.problems());
        for (Entry entry : environment.entries()) {
            Entry inFile = entries.put(entry.key(), entry);
            if (inFile != null && !inFile.value().equals(entry.value())) {
                LOG.warn("{}: {} is overridden by {}", inFile.place(), entry.key(), entry.place());
            }
        }
    }

    private void collect(Map<String, String> overrides) {
        overrides.forEach(
                (key, value) -> entries.put(key, new Entry(key, value.strip(), "--set", Problem.COMMAND_LINE)));
    }

    private void check() throws SettingsException {
        for (Entry entry : entries.values()) {
            if (keys.all().stream().noneMatch(setting -> setting.name().equals(entry.key()))) {
                problem(entry, "a key listed in conf/tidemark.conf; the closest is " + nearestKey(entry.key()));
            }
        }
        keys.all().forEach(this::checkOne);
        checkTogether();
        if (!problems.isEmpty()) {
            throw new SettingsException(Problem.inOrder(problems));
        }
    }

    private void checkOne(Setting<?> setting) {
        Entry entry = entries.get(setting.name());
        if (entry == null) {
            if (setting.isRequired()) {
                String text = "%s: %s is missing, expected %s"
                        .formatted(
                                placeToSet(setting),
                                setting.name(),
                                setting.kind().expected());
                problems.add(new Problem(Problem.AFTER_THE_FILE, text));
            }
        } else if (!isGood(setting)) {
            problem(entry, setting.kind().expected());
        }
    }

    /** Checks the constraints between settings that are individually valid. */
    private void checkTogether() {
        if (areGood(keys.nodeId, keys.members)
                && value(keys.members).stream()
                        .noneMatch(member -> member.nodeId().equals(value(keys.nodeId)))) {
            problem(keys.members, "nodeId=" + value(keys.nodeId) + " among the members");
        }
        if (areGood(keys.listenAddress)
                && !isGiven(keys.advertisedAddress)
                && Kinds.isWildcard(value(keys.listenAddress))) {
            problem(
                    keys.listenAddress,
                    "advertisedAddress=host:port to be set too, because clients and members cannot connect to "
                            + value(keys.listenAddress));
        }
        if (areGood(keys.writeBufferLowBytes, keys.writeBufferHighBytes)
                && value(keys.writeBufferLowBytes) > value(keys.writeBufferHighBytes)) {
            problem(keys.writeBufferLowBytes, "at most writeBufferHighBytes=" + value(keys.writeBufferHighBytes));
        }
        if (areGood(keys.stalledBytesMax, keys.frameBytesMax)
                && value(keys.stalledBytesMax) < value(keys.frameBytesMax)) {
            problem(keys.stalledBytesMax, "at least frameBytesMax=" + value(keys.frameBytesMax));
        }
        if (areGood(keys.positionsReserved, keys.positionsMax)
                && value(keys.positionsReserved) >= value(keys.positionsMax)) {
            problem(keys.positionsReserved, "less than positionsMax=" + value(keys.positionsMax));
        }
        if (isGiven(keys.httpAuthentication)
                && areGood(keys.httpAuthentication, keys.accountsPath)
                && value(keys.httpAuthentication) != value(keys.accountsPath).isPresent()) {
            problem(
                    keys.httpAuthentication,
                    value(keys.httpAuthentication)
                            ? "accountsPath to be set too, with the accounts to authenticate against"
                            : "true or no such setting, because accounts always apply to HTTP. Give Prometheus an"
                                    + " account, or let anyone read with anonymous.*@*=GET in the accounts file");
        }
        tls.check();
    }

    boolean areGood(Setting<?>... settings) {
        return Arrays.stream(settings).allMatch(this::isGood);
    }

    private boolean isGood(Setting<?> setting) {
        Entry entry = entries.get(setting.name());
        return entry == null ? !setting.isRequired() : setting.kind().accepts(entry.value());
    }

    private ServerSettings settings(boolean form) {
        Path rootDir = value(keys.storePathRootDir);
        ListenSettings listen = new ListenSettings(
                value(keys.listenAddress),
                value(keys.listenPort),
                value(keys.connectionsMax),
                limits(),
                Duration.ofSeconds(value(keys.connectionIdleSeconds)),
                value(keys.connectionRequestsMax),
                value(keys.connectionRequestBytesMax),
                value(keys.frameBytesMax),
                value(keys.stalledBytesMax),
                value(keys.writeBufferHighBytes),
                value(keys.writeBufferLowBytes),
                value(keys.serverWorkerThreads),
                tls.server());
        HostPort advertised = isGiven(keys.advertisedAddress)
                ? value(keys.advertisedAddress)
                : new HostPort(listen.address(), listen.port());
        StoreSettings store = new StoreSettings(
                value(keys.nodeId),
                value(keys.members),
                rootDir,
                isGiven(keys.logPath) ? value(keys.logPath) : rootDir.resolve("raft"),
                form,
                advertised.toString(),
                Duration.ofMillis(value(keys.flushConsumerOffsetInterval)),
                value(keys.electionTimeoutMillis),
                value(keys.electionJitterMillis),
                value(keys.requestParkMillis),
                value(keys.proposalWindowEntries),
                value(keys.batchCommitsMax),
                value(keys.queuedCommitsMax),
                value(keys.queuedBytesMax),
                value(keys.positionsMax),
                value(keys.positionsReserved),
                value(keys.logFreeBytesMin),
                value(keys.snapshotReserveBytes),
                value(keys.logBytesMax),
                value(keys.sync),
                tls.raft(),
                value(keys.waitWhenEmpty),
                raftListenAddress());
        List<String> hostNames = new ArrayList<>(value(keys.httpHostNames));
        hostNames.add(value(keys.httpAddress));
        hostNames.add(listen.address());
        hostNames.add(advertised.host());
        hostNames.add(
                StoreSettings.memberAddress(store.nodeId(), store.members()).host());
        HttpSettings http =
                new HttpSettings(value(keys.httpAddress), value(keys.httpPort), tls.http(), List.copyOf(hostNames));
        return new ServerSettings(
                value(keys.brokerName),
                Duration.ofMillis(value(keys.slowCommitMillis)),
                new MeteredGroups(
                        value(keys.groupMetricsMax),
                        value(keys.groupTopicMetrics),
                        value(keys.groupMetricsInclude),
                        value(keys.groupMetricsExclude),
                        value(keys.groupLagLimits)),
                listen,
                value(keys.accountsPath),
                http,
                value(keys.allowAnyoneToChangeOffsets),
                store,
                new HistorySettings(Duration.ofHours(value(keys.historyRetentionHours)), value(keys.historyBytesMax)),
                shown());
    }

    private BindAddress raftListenAddress() {
        BindAddress member = StoreSettings.memberAddress(value(keys.nodeId), value(keys.members));
        return new BindAddress(
                isGiven(keys.raftListenAddress) ? value(keys.raftListenAddress) : member.host(),
                isGiven(keys.raftListenPort) ? value(keys.raftListenPort) : member.port());
    }

    private LimitSettings limits() {
        return new LimitSettings(
                value(keys.connectionsPerAddressMax),
                value(keys.connectionsPerAccountMax),
                value(keys.commitsPerSecondPerAddressMax),
                value(keys.commitsPerSecondPerAccountMax),
                value(keys.newPositionsPerHourPerAddressMax),
                value(keys.positionsMax),
                value(keys.positionsReserved));
    }

    private List<ShownSetting> shown() {
        return keys.all().stream()
                .filter(setting -> !setting.isSecret())
                .map(setting -> new ShownSetting(setting.name(), text(setting), isGiven(setting)))
                .toList();
    }

    private boolean isGiven(Setting<?> setting) {
        return entries.containsKey(setting.name());
    }

    /** The value of a key that passed its check. */
    <T> T value(Setting<T> setting) {
        return setting.kind().value(text(setting));
    }

    private String text(Setting<?> setting) {
        Entry entry = entries.get(setting.name());
        return entry == null ? Objects.requireNonNull(setting.defaultText(), setting.name()) : entry.value();
    }

    /** Records a problem with a setting's value or default. */
    void problem(Setting<?> setting, String expected) {
        Entry entry = entries.get(setting.name());
        problem(
                entry != null
                        ? entry
                        : new Entry(
                                setting.name(),
                                String.valueOf(setting.defaultText()),
                                placeToSet(setting) + " (default)",
                                Problem.AFTER_THE_FILE),
                expected);
    }

    /** Returns where the operator would add a setting: the file if there is one, or else the setting's variable. */
    private String placeToSet(Setting<?> setting) {
        return file.map(Path::toString).orElseGet(() -> SettingsEnvironment.variable(setting));
    }

    private void problem(Entry entry, String expected) {
        String value = isSecret(entry.key()) ? "***" : entry.value();
        String text = "%s: %s=%s, expected %s".formatted(entry.place(), entry.key(), value, expected);
        problems.add(new Problem(entry.line(), text));
    }

    /** Returns whether the value is a secret, even if the key is mistyped. */
    private boolean isSecret(String key) {
        String nearest = nearestKey(key);
        return keys.all().stream().anyMatch(setting -> setting.name().equals(nearest) && setting.isSecret());
    }

    private String nearestKey(String wrong) {
        return NearestName.of(wrong, keys.all().stream().map(Setting::name).toList());
    }
}
