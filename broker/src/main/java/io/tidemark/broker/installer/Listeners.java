package io.tidemark.broker.installer;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Edits a site's own list of transaction check listeners, as raw text. That file hides the jar's, even if it is empty.
 * RocketMQ loads only its first line, untrimmed, and the plug-in hands over to the next.
 */
final class Listeners {
    private static final String PLUGIN = "io.tidemark.broker.TidemarkPlugin";

    private Listeners() {}

    static String withPlugin(String raw) {
        List<String> lines = Lines.of(raw);
        boolean isFirst =
                !lines.isEmpty() && lines.get(0).replaceAll("[\r\n]", "").equals(PLUGIN);
        return isFirst ? raw : PLUGIN + '\n' + raw;
    }

    static String withoutPlugin(String raw) {
        return Lines.of(raw).stream()
                .filter(line ->
                        !Lines.decode(line).replaceFirst("#.*", "").trim().equals(PLUGIN))
                .collect(Collectors.joining());
    }
}
