package io.tidemark.server.settings;

import io.tidemark.advice.spelling.NearestName;
import io.tidemark.server.settings.SettingsFile.Entry;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The settings in a process's environment: {@code nodeId} is {@code TIDEMARK_NODE_ID}.
 *
 * <p>Other programs share the prefix, so an unknown variable is an error only if it resembles a setting. No message
 * contains the value of an unknown variable, which may be a secret.
 *
 * @param entries the settings, each with its variable as the place
 * @param problems variables that are probably mistyped
 * @param warnings other unknown variables
 */
record SettingsEnvironment(List<Entry> entries, List<Problem> problems, List<String> warnings) {

    private static final String PREFIX = "TIDEMARK_";

    /** From this length on, not counting the prefix, a similar name is unlikely to be a coincidence. */
    private static final int DISTINCTIVE_LENGTH = 10;

    /** The variables of {@code scripts/server} and of the command line. */
    private static final Set<String> NOT_SETTINGS = Set.of(
            "TIDEMARK_CACHE_DIR",
            "TIDEMARK_DIR",
            "TIDEMARK_HEAP",
            "TIDEMARK_JAVA_OPTS",
            "TIDEMARK_LOGS",
            "TIDEMARK_SERVERS",
            "TIDEMARK_TLS",
            "TIDEMARK_TLS_CA",
            "TIDEMARK_TLS_CERT",
            "TIDEMARK_TLS_KEY",
            "TIDEMARK_ACCESS_KEY",
            "TIDEMARK_SECRET_KEY_FILE");

    /**
     * The {@code NAME=value} pairs that Kubernetes injects for each Service. The value matters: a Service named
     * {@code tidemark-http} yields {@code TIDEMARK_HTTP_PORT=tcp://10.0.0.1:80}, which is not {@code httpPort}.
     */
    private static final Pattern SERVICE_LINK =
            Pattern.compile("\\w+_(SERVICE_(HOST|PORT\\w*)=|PORT_\\d+_(TCP|UDP|SCTP)\\w*=|PORT=(tcp|udp|sctp)://).*");

    private static final Pattern WORD_BOUNDARY = Pattern.compile("\\.|(?<=[a-z0-9])(?=[A-Z])");

    /** Returns the name of a setting's variable. */
    static String variable(Setting<?> setting) {
        return PREFIX + WORD_BOUNDARY.matcher(setting.name()).replaceAll("_").toUpperCase(Locale.ROOT);
    }

    static SettingsEnvironment read(Map<String, String> environment, List<Setting<?>> settings) {
        Map<String, String> keys = new LinkedHashMap<>();
        settings.forEach(setting -> keys.put(variable(setting), setting.name()));
        List<String> known = new ArrayList<>(keys.keySet());
        known.addAll(NOT_SETTINGS.stream().sorted().toList());

        List<Entry> entries = new ArrayList<>();
        List<Problem> problems = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        new TreeMap<>(environment).forEach((name, value) -> {
            if (!name.startsWith(PREFIX)
                    || NOT_SETTINGS.contains(name)
                    || SERVICE_LINK.matcher(name + '=' + value).matches()) {
                return;
            }
            String key = keys.get(name);
            if (key != null) {
                entries.add(new Entry(key, value.strip(), name, Problem.ENVIRONMENT));
                return;
            }
            String nearest = NearestName.of(name, known);
            if (keys.containsKey(nearest) && isTypo(name, nearest)) {
                problems.add(new Problem(
                        Problem.ENVIRONMENT, name + ": unknown variable; rename it to " + nearest + " or unset it"));
            } else {
                warnings.add(name + " is not a setting and is ignored; the closest is " + nearest);
            }
        });
        return new SettingsEnvironment(entries, problems, warnings);
    }

    /** Short names resemble each other by chance: a wrapper script's {@code TIDEMARK_NODE_IP} is not a typo. */
    private static boolean isTypo(String name, String nearest) {
        if (name.replace("_", "").equalsIgnoreCase(nearest.replace("_", ""))) {
            return true;
        }
        return nearest.length() - PREFIX.length() >= DISTINCTIVE_LENGTH
                && nearest.length() - name.length() <= 2
                && NearestName.likely(name, List.of(nearest)).isPresent();
    }
}
