package io.tidemark.broker.host;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.sync.forecast.Risk;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.Forecast;
import io.tidemark.broker.wire.Texts;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.function.Supplier;

/** Reports an invalid setting or an unusable file. An open connection would hide a missing file until the next failover. Thread-safe. */
final class SettingsWatch {
    private final PluginSettings settings;
    private final PluginLog logger;
    private volatile String problem = "";

    /** The files that the broker started with, or with which a new connection last succeeded. */
    private volatile int acceptedHash;

    SettingsWatch(PluginSettings settings, PluginLog logger) {
        this.settings = settings;
        this.logger = logger;
        report(settings.problem());
        this.acceptedHash = settings.filesHash();
        String shortTimeout = settings.attachTimeoutProblem(0);
        if (!shortTimeout.isEmpty()) {
            logger.warn(shortTimeout + ". " + PluginSettings.ATTACH_TIMEOUT_REMEDY);
        }
    }

    /** Returns the result of the last check, or "". */
    String problem() {
        return problem;
    }

    /** Checks the files again, and makes a problem the cause of a forecast. */
    Forecast amend(Forecast forecast, Supplier<Tidemark> connections, long roundTripMillis) {
        String found = settings.problem();
        if (found.isEmpty() && settings.filesHash() != acceptedHash) {
            try (Tidemark fresh = connections.get()) {
                fresh.describeClaim();
                acceptedHash = settings.filesHash();
            } catch (IOException e) {
                found = "its changed secret or TLS file for a new connection: " + e.getMessage();
            }
        }
        report(found);
        return problem.isEmpty()
                ? withTimeout(forecast, roundTripMillis)
                : forecast.unprotected(
                        "bad-setting",
                        "The plug-in cannot use " + problem + ".",
                        "Correct it. A secret or TLS file takes effect at once, and a setting at the next restart.");
    }

    /** Another cause comes first, unless it is only the observe mode. */
    private Forecast withTimeout(Forecast forecast, long roundTripMillis) {
        String found = settings.attachTimeoutProblem(roundTripMillis);
        boolean isOtherwiseReady =
                forecast.outcome == Forecast.Outcome.PROTECTED || forecast.kind.equals(Texts.label(Risk.OBSERVING));
        return found.isEmpty() || !isOtherwiseReady
                ? forecast
                : forecast.unprotected("short-timeout", found + ".", PluginSettings.ATTACH_TIMEOUT_REMEDY);
    }

    private void report(String found) {
        if (!found.isEmpty() && problem.isEmpty()) {
            logger.warn("the plug-in cannot use " + found);
        }
        problem = found;
    }
}
