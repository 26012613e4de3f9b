package io.tidemark.broker.settings;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The plug-in's validated settings, as described in docs/reference/broker-settings.md. Thread-safe. */
public final class PluginSettings {
    public static final String ATTACH_TIMEOUT_REMEDY =
            "Raise it, or remove it for the default of 2000 ms. Then restart the broker.";

    /** A load includes a durable write on a majority of the nodes, and often runs in a JVM that has just started. */
    private static final int LOAD_MILLIS_MIN = 100;

    private static final int LOAD_ROUND_TRIPS_MIN = 6;

    private static final int PORT_MAX = 65_535;
    private static final int TIMEOUT_MILLIS_MAX = 600_000;

    /** A master publishes once a second in any case. */
    private static final int FLUSH_INTERVAL_MILLIS_MAX = 1_000;

    /** A host name, an IPv4 address or an IPv6 address in brackets, and a port. */
    private static final Pattern HOST_PORT = Pattern.compile(
            "(?:([A-Za-z0-9._-]{1,255})|\\[([0-9A-Fa-f.:]{2,45}(?:%[A-Za-z0-9._-]{1,64})?)]):([0-9]{1,5})");

    /** The nodes' client addresses, unresolved; none if a setting of the connection is invalid. */
    public final List<InetSocketAddress> servers;

    private final List<String> warnings = new ArrayList<>();
    private final List<String> invalid = new ArrayList<>();

    /** Whether the plug-in only publishes. Such a plug-in is never strict. */
    public final boolean observes;

    /** Whether the plug-in observes only because RocketMQ's release is not allowed. */
    public final boolean isForcedToObserve;

    /** RocketMQ's release if it is newer than the tested ones and not allowed, and otherwise "". */
    private final String blockedRelease;

    /** Whether the broker must load its offsets from Tidemark before it serves them. */
    public final boolean strict;

    /** How long a new master waits for Tidemark's offsets. */
    public final int attachTimeoutMillis;

    /** How long one request may take, including the connect and the TLS handshake. */
    public final int requestTimeoutMillis;

    /** How long offsets may wait after a forced flush of the log, before they force the next. */
    public final int flushIntervalMillis;

    /** The account, or null if requests are unsigned. */
    public final @Nullable SigningAccount account;

    /** The TLS settings, or null if TLS is off. */
    public final @Nullable PluginTls tls;

    private volatile int filesHash;

    private PluginSettings(SettingValues values, String newerRelease) {
        List<InetSocketAddress> listed = parse(() -> parseServers(values)).orElse(Collections.emptyList());
        account = parse(() -> SigningAccount.of(values)).orElse(null);
        tls = parse(() -> PluginTls.of(values)).orElse(null);
        // A connection would otherwise lack its account or TLS.
        servers = invalid.isEmpty() ? listed : Collections.emptyList();
        // The full mode changes what consumers get, so it must not be the result of a typing error.
        boolean isModeInDoubt = !values.has(PluginSetting.MODE) && values.misspelt.containsValue(PluginSetting.MODE);
        Optional<Boolean> mode = parse(() -> parseObserves(values) || isModeInDoubt);
        blockedRelease = newerRelease.equals(values.text(PluginSetting.ALLOW_RELEASE)) ? "" : newerRelease;
        isForcedToObserve = !blockedRelease.isEmpty() && !mode.orElse(true);
        observes = mode.orElse(true) || isForcedToObserve;
        values.misspelt.forEach((name, meant) -> warnings.add(name + " is not a setting; did you mean "
                + (name.startsWith("-D") ? "-D" + meant.property : meant.key) + "?"
                + (isModeInDoubt && meant == PluginSetting.MODE ? " The plug-in only observes meanwhile." : "")));
        if (isModeInDoubt && !values.misspeltAsksToObserve) {
            invalid.add("the misspelt key for " + PluginSetting.MODE.key + ", so it only observes");
        }
        strict = values.flag(PluginSetting.STRICT, false) && !mode.orElse(false);
        attachTimeoutMillis = millis(values, PluginSetting.ATTACH_TIMEOUT_MILLIS, 2_000, 0, TIMEOUT_MILLIS_MAX);
        requestTimeoutMillis = millis(values, PluginSetting.REQUEST_TIMEOUT_MILLIS, 3_000, 100, TIMEOUT_MILLIS_MAX);
        flushIntervalMillis = millis(values, PluginSetting.FLUSH_INTERVAL_MILLIS, 250, 0, FLUSH_INTERVAL_MILLIS_MAX);
    }

    private int millis(SettingValues values, PluginSetting setting, int absent, int min, int max) {
        return parse(() -> values.millis(setting, absent, min, max)).orElse(absent);
    }

    private <T> Optional<T> parse(Supplier<@Nullable T> parser) {
        try {
            return Optional.ofNullable(parser.get());
        } catch (IllegalArgumentException e) {
            invalid.add(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** Reads the settings for a release of RocketMQ that is not newer than the tested ones. */
    public static @Nullable PluginSettings load(Properties brokerConf, Properties system) {
        return load(brokerConf, system, "");
    }

    /**
     * Reads the settings. A system property overrides its key in broker.conf.
     *
     * @param newerRelease RocketMQ's release if it is newer than the tested ones, and otherwise ""
     * @return the settings, or null if no server is set
     * @throws IllegalArgumentException if {@code tidemarkStrict} is invalid, or is true and there is a {@link #problem} or a
     *     {@link #releaseProblem}
     */
    public static @Nullable PluginSettings load(Properties brokerConf, Properties system, String newerRelease) {
        SettingValues values = new SettingValues(brokerConf, system);
        if (!values.has(PluginSetting.SERVERS)) {
            return null;
        }
        PluginSettings settings = new PluginSettings(values, newerRelease);
        String problem = settings.strict ? settings.problem() : "";
        if (!problem.isEmpty()) {
            throw new IllegalArgumentException(problem);
        }
        if (settings.strict && settings.isForcedToObserve) {
            throw new IllegalArgumentException(
                    PluginSetting.STRICT.key + "=true, and " + settings.untested() + ". " + settings.releaseRemedy());
        }
        return settings;
    }

    /** Says that RocketMQ's release rules out the full mode, or returns "". */
    public String releaseProblem() {
        return blockedRelease.isEmpty()
                ? ""
                : untested() + ", so the plug-in only observes, also with " + PluginSetting.MODE.key + "=full.";
    }

    public String releaseRemedy() {
        return "Update the plug-in's jar. Or rehearse a restart and a failover on a test broker, set "
                + PluginSetting.ALLOW_RELEASE.key + "=" + blockedRelease + ", and restart the broker.";
    }

    private String untested() {
        return "RocketMQ " + blockedRelease + " is newer than the releases with which this jar was tested";
    }

    /** Reads the files again, and names the invalid values or an unusable file. Returns "" if there is none, and never a secret. */
    public String problem() {
        if (!invalid.isEmpty()) {
            return String.join(". ", invalid) + ". Correct that, and restart the broker";
        }
        if (tls != null && tls.haveAllNodesExpired(Instant.now())) {
            return "the nodes' certificates, which have expired. Renew them, in a site with bin/site --renew";
        }
        try {
            filesHash =
                    Objects.hash(account == null ? "" : account.readSecretKey(), tls == null ? 0 : tls.checkFiles());
            return "";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }

    /**
     * Says why a new master could not load its offsets in time, or returns "". The setting is valid, so the broker keeps it.
     *
     * @param roundTripMillis the shortest time in which a node has responded, or 0
     */
    public String attachTimeoutProblem(long roundTripMillis) {
        long neededMillis = Math.max(LOAD_MILLIS_MIN, LOAD_ROUND_TRIPS_MIN * roundTripMillis);
        return attachTimeoutMillis >= neededMillis
                ? ""
                : PluginSetting.ATTACH_TIMEOUT_MILLIS.key + " lets a new master wait only " + attachTimeoutMillis
                        + " ms for Tidemark's offsets, but it should expect " + neededMillis + " ms or more";
    }

    /** Returns a hash of the files' content when {@link #problem} last found none. */
    public int filesHash() {
        return filesHash;
    }

    /** Explains why {@link #load} returned null. Returns null if no key suggests that the plug-in was meant to run. */
    public static @Nullable String explainMissingServers(Properties brokerConf, Properties system) {
        SettingValues values = new SettingValues(brokerConf, system);
        Set<String> names = new TreeSet<>(values.misspelt.keySet());
        Arrays.stream(PluginSetting.values())
                .filter(values::isGiven)
                .forEach(setting -> names.add(values.name(setting)));
        return names.isEmpty()
                ? null
                : "tidemarkServers is not set, so the plug-in does nothing, although the settings have "
                        + String.join(", ", names)
                        + "; check the spelling, set tidemarkServers=HOST:PORT,... and restart the broker";
    }

    /**
     * Reads a broker's configuration file as Java properties, like RocketMQ. Unlike RocketMQ, it skips a byte order
     * mark and decodes UTF-8, so that a secret key means the same here as in the nodes' accounts file.
     */
    public static Properties read(Path brokerConf) throws IOException {
        return read(brokerConf, SettingFile::decode);
    }

    /** Reads a broker.conf as a broker outside a broker container does: in ISO 8859-1, so that a byte order mark is part of the first key. */
    public static Properties readAsRocketMq(Path brokerConf) throws IOException {
        return read(brokerConf, bytes -> new String(bytes, StandardCharsets.ISO_8859_1));
    }

    /**
     * Explains that RocketMQ misses brokerName because of a byte order mark. Returns null if it does not.
     *
     * @param brokerConf the result of {@link #readAsRocketMq}
     * @param name the name that the broker gets instead
     */
    public static @Nullable String explainHiddenName(Properties brokerConf, String name) {
        return brokerConf.containsKey("brokerName") || !brokerConf.containsKey("\357\273\277brokerName")
                ? null
                : "has a byte order mark before brokerName, so RocketMQ ignores that line, and names the broker " + name
                        + ". Remove the mark, or write the name that the broker has now.";
    }

    /** Reads a file or a pipe, which may have no end. */
    static byte[] readBytes(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            byte[] block = new byte[8192];
            for (int count = in.read(block); count >= 0; count = in.read(block)) {
                bytes.write(block, 0, count);
                if (bytes.size() > SettingFile.BYTES_MAX) {
                    throw new IOException(
                            file + " is larger than " + (SettingFile.BYTES_MAX >> 20) + " MiB; correct the path");
                }
            }
            return bytes.toByteArray();
        }
    }

    private static Properties read(Path brokerConf, Function<byte[], String> decoder) throws IOException {
        byte[] bytes = readBytes(brokerConf);
        if (bytes.length > 3 && (bytes[0] == 0 || bytes[1] == 0 || bytes[2] == 0 || bytes[3] == 0)) {
            throw new IOException(brokerConf + " is in UTF-16 or UTF-32, which RocketMQ cannot read; save it as UTF-8");
        }
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(decoder.apply(bytes)));
        } catch (IllegalArgumentException e) {
            throw new IOException(brokerConf + " has an invalid Unicode escape; write each backslash twice", e);
        }
        return properties;
    }

    private static boolean parseObserves(SettingValues values) {
        String mode = values.text(PluginSetting.MODE);
        if (!mode.isEmpty() && !mode.equalsIgnoreCase("full") && !mode.equalsIgnoreCase("observe")) {
            throw values.invalid(PluginSetting.MODE, mode, "full or observe");
        }
        return mode.equalsIgnoreCase("observe");
    }

    private static List<InetSocketAddress> parseServers(SettingValues values) {
        String expected = "host:port, or several separated by commas, with an IPv6 address in brackets and a port "
                + "from 1 to " + PORT_MAX;
        Set<InetSocketAddress> servers = new LinkedHashSet<>();
        for (String part : values.text(PluginSetting.SERVERS).split("[,;]", -1)) {
            String server = SettingValues.unwrap(part);
            if (server.isEmpty()) {
                continue;
            }
            Matcher parts = HOST_PORT.matcher(server);
            int port = parts.matches() ? Integer.parseInt(parts.group(3)) : 0;
            if (port < 1 || port > PORT_MAX) {
                throw values.invalid(PluginSetting.SERVERS, server, expected);
            }
            servers.add(InetSocketAddress.createUnresolved(parts.group(parts.group(1) == null ? 2 : 1), port));
        }
        if (servers.isEmpty()) {
            throw values.invalid(PluginSetting.SERVERS, values.text(PluginSetting.SERVERS), expected);
        }
        return Collections.unmodifiableList(new ArrayList<>(servers));
    }

    /** Returns a sentence for each misspelt name. None contains a secret. */
    public List<String> warnings() {
        return Collections.unmodifiableList(warnings);
    }
}
