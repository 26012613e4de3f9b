package io.tidemark.scenarios.rocketmq;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A notice of the plug-in or a timed-out load, as a broker has logged it.
 *
 * @param kind the notice's kind, such as "short-log", or {@link #TIMED_OUT_LOAD}
 */
public record PluginWarning(String kind, String line) {

    public static final String TIMED_OUT_LOAD = "timed-out load";

    private static final Pattern NOTICE = Pattern.compile("tidemark: notice=([a-z-]+)");

    /** Returns the warning in a line of a broker's log, if it has one. */
    static Optional<PluginWarning> in(String line) {
        Matcher notice = NOTICE.matcher(line);
        if (notice.find()) {
            return Optional.of(new PluginWarning(notice.group(1), line));
        }
        return line.contains("offsets were not loaded from Tidemark within")
                ? Optional.of(new PluginWarning(TIMED_OUT_LOAD, line))
                : Optional.empty();
    }
}
