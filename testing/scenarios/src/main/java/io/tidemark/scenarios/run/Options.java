package io.tidemark.scenarios.run;

import java.util.Map;

/**
 * The options of a run.
 *
 * @param kills how often a scenario that counts duplicates kills its broker
 * @param judgeTiming whether a missed target that depends on timing fails the scenario
 * @param pluginSettings lines for the broker.conf of each broker with the plug-in
 */
public record Options(int kills, boolean judgeTiming, Map<String, String> pluginSettings) {

    public Options(int kills, boolean judgeTiming) {
        this(kills, judgeTiming, Map.of());
    }
}
