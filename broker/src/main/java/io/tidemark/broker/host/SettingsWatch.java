package io.tidemark.broker.host;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.Forecast;

/** Reports an invalid setting or an unusable file. An open connection would hide a missing file until the next failover. Thread-safe. */
final class SettingsWatch {
    private final PluginSettings settings;
    private final PluginLog logger;
    private volatile String problem = "";

    SettingsWatch(PluginSettings settings, PluginLog logger) {
        this.settings = settings;
        this.logger = logger;
        check();
    }

    /** Returns the result of the last check, or "". */
    String problem() {
        return problem;
    }

    /** Checks the files again, and makes a problem the cause of a forecast. */
    Forecast amend(Forecast forecast) {
        check();
        return problem.isEmpty()
                ? forecast
                : forecast.unprotected(
                        "bad-setting",
                        "The plug-in cannot use " + problem + ".",
                        "Correct the setting or its file. A corrected file needs no restart.");
    }

    private void check() {
        String found = settings.problem();
        if (!found.isEmpty() && !found.equals(problem)) {
            logger.warn("the broker is not protected: " + found);
        }
        problem = found;
    }
}
