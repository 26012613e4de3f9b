package io.tidemark.broker.settings;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The settings. The table in docs/reference/broker-settings.md is generated from these comments. */
enum PluginSetting {
    /**
     * The addresses at which the nodes accept clients, each as {@code host:port}, separated by {@code ,} or {@code ;}. Write an IPv6
     * address in brackets. Without this setting, the plug-in does nothing.
     *
     * <p>Default: none.
     */
    SERVERS("servers"),
    /**
     * {@code full} or {@code observe}. In both modes, the broker sends its offsets to Tidemark. In the "full mode", a new master also loads
     * its offsets from Tidemark, which a master in observe mode never does.
     *
     * <p>Default: {@code full}.
     */
    MODE("mode"),
    /**
     * With {@code true}, the broker is strict, and refuses to start if Tidemark is unreachable. A strict master gives consumers no
     * offsets until it has loaded the offsets from Tidemark. Observe mode ignores this setting.
     *
     * <p>Default: {@code false}.
     */
    STRICT("strict"),
    /**
     * One RocketMQ release, such as {@code 5.6.0}, on which the full mode may run although that release is newer than the tested ones.
     *
     * <p>Default: none.
     */
    ALLOW_RELEASE("allowRelease"),
    /**
     * How long a master that has just started or been promoted waits for Tidemark's offsets. The range is 0 to 600,000.
     *
     * <p>Default: 2000.
     */
    ATTACH_TIMEOUT_MILLIS("attachTimeoutMillis"),
    /**
     * The timeout of one request to Tidemark, including the DNS lookup, the TCP connect and the TLS handshake. The range is 100 to
     * 600,000.
     *
     * <p>Default: 3000.
     */
    REQUEST_TIMEOUT_MILLIS("requestTimeoutMillis"),
    /**
     * How long the plug-in pauses between two "forced flushes" of the commit log. A longer pause saves disk writes, but consumers then
     * repeat more messages after a crash of the broker. The range is 0 to 1,000.
     *
     * <p>Default: 250.
     */
    FLUSH_INTERVAL_MILLIS("flushIntervalMillis"),
    /**
     * The Tidemark "account" with which the plug-in signs its requests.
     *
     * <p>Default: none.
     */
    ACCOUNT("account"),
    /**
     * The account's secret key, written directly into the settings. Prefer {@code tidemarkSecretKeyFile}, because {@code mqadmin
     * getBrokerConfig} shows the value of {@code tidemarkSecretKey}.
     *
     * <p>Default: none.
     */
    SECRET_KEY("secretKey"),
    /**
     * A regular file that contains only the account's secret key, on one line.
     *
     * <p>Default: none.
     */
    SECRET_KEY_FILE("secretKeyFile"),
    /**
     * Whether the plug-in connects to the nodes with "TLS".
     *
     * <p>Default: {@code true} if {@code tidemarkTlsTrust}, {@code tidemarkTlsCertificate} or {@code tidemarkTlsKey} is set, otherwise
     * {@code false}.
     */
    TLS("tls"),
    /**
     * A PEM file with the CA certificates against which the plug-in verifies the nodes' certificates.
     *
     * <p>Default: the JVM's trust store.
     */
    TLS_TRUST("tlsTrust"),
    /**
     * A PEM file with the broker's client certificate, followed by any intermediate CA certificates.
     *
     * <p>Default: none.
     */
    TLS_CERTIFICATE("tlsCertificate"),
    /**
     * A PEM file with the private key of the broker's client certificate, in unencrypted PKCS #8.
     *
     * <p>Default: none.
     */
    TLS_KEY("tlsKey"),
    /**
     * Whether each node's certificate must match the node's host name or address in {@code tidemarkServers}.
     *
     * <p>Default: {@code true}.
     */
    TLS_HOST_NAME_VERIFICATION("tlsHostNameVerification");

    static final String PREFIX = "tidemark";

    /** The settings that name files. */
    static final Set<PluginSetting> PATHS =
            Collections.unmodifiableSet(EnumSet.of(SECRET_KEY_FILE, TLS_TRUST, TLS_CERTIFICATE, TLS_KEY));

    /** The name in broker.conf. */
    final String key;

    /** The name of the system property. */
    final String property;

    PluginSetting(String name) {
        key = PREFIX + Character.toUpperCase(name.charAt(0)) + name.substring(1);
        property = PREFIX + "." + name;
    }

    /** Returns the setting whose key needs the fewest edits to become this text, ignoring case. */
    static PluginSetting nearest(String text) {
        String lowerCase = text.toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .min(Comparator.comparingInt(setting -> distance(lowerCase, setting.key.toLowerCase(Locale.ROOT))))
                .orElse(SERVERS);
    }

    /** Rules out nearly all of a broker's hundreds of settings cheaply. Two typing errors leave one of three parts of the prefix intact. */
    static boolean mayResembleAny(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        return lowerCase.contains("tid") || lowerCase.contains("ema") || lowerCase.contains("rk");
    }

    /** Returns whether a name is a setting's, apart from case, punctuation and up to two typing errors. */
    static boolean resemblesAny(String name) {
        String letters = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
        return Arrays.stream(values())
                .filter(setting -> Math.abs(letters.length() - setting.key.length()) <= 2)
                .anyMatch(setting -> distance(letters, setting.key.toLowerCase(Locale.ROOT)) <= 2);
    }

    /** Returns whether a name would resemble a setting's if it had the prefix. */
    static boolean lacksPrefix(String name) {
        return resemblesAny(PREFIX + name);
    }

    /** Returns the Levenshtein distance. */
    private static int distance(String from, String to) {
        int[] edits = new int[to.length() + 1];
        Arrays.setAll(edits, j -> j);
        for (int i = 0; i < from.length(); i++) {
            int diagonal = edits[0]++;
            for (int j = 1; j <= to.length(); j++) {
                int replaced = diagonal + (from.charAt(i) == to.charAt(j - 1) ? 0 : 1);
                diagonal = edits[j];
                edits[j] = Math.min(replaced, Math.min(edits[j], edits[j - 1]) + 1);
            }
        }
        return edits[to.length()];
    }
}
