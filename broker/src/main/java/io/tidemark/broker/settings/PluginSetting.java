package io.tidemark.broker.settings;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The names of the settings. docs/reference/broker-settings.md describes each. */
enum PluginSetting {
    SERVERS("servers"),
    MODE("mode"),
    STRICT("strict"),
    ALLOW_RELEASE("allowRelease"),
    ATTACH_TIMEOUT_MILLIS("attachTimeoutMillis"),
    REQUEST_TIMEOUT_MILLIS("requestTimeoutMillis"),
    FLUSH_INTERVAL_MILLIS("flushIntervalMillis"),
    ACCOUNT("account"),
    SECRET_KEY("secretKey"),
    SECRET_KEY_FILE("secretKeyFile"),
    TLS("tls"),
    TLS_TRUST("tlsTrust"),
    TLS_CERTIFICATE("tlsCertificate"),
    TLS_KEY("tlsKey"),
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
