package io.tidemark.cli;

import io.tidemark.table.stopped.BootstrapPlan;
import io.tidemark.table.stopped.BootstrapPlan.Standing;
import io.tidemark.table.stopped.OfflineBootstrap;
import io.tidemark.table.stopped.OfflineBootstrapper;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/**
 * A fake bootstrapper. The settings file's name selects the state of the node's directory: {@code empty}, {@code used},
 * {@code founded}, {@code opposed} (there is an objection) or {@code finished} (an earlier bootstrap was interrupted). The
 * new cluster is named after its source and the reason.
 */
public final class ScriptedBootstrapper implements OfflineBootstrapper {

    @Override
    public OfflineBootstrap withBackup(String settings, String backup, boolean execute) throws IOException {
        if (backup.equals("damaged")) {
            throw new IOException("damaged: it is cut off. Nothing was changed.");
        }
        return bootstrap(settings, "of-" + backup, execute);
    }

    @Override
    public OfflineBootstrap withRemains(String settings, boolean execute) {
        return bootstrap(settings, "of-remains", execute);
    }

    private static OfflineBootstrap bootstrap(String settings, String clusterId, boolean execute) {
        boolean opposed = settings.equals("opposed");
        boolean finished = settings.equals("finished");
        Standing standing = opposed
                ? Standing.EMPTY
                : finished ? Standing.USED : Standing.valueOf(settings.toUpperCase(Locale.ROOT));
        BootstrapPlan plan = new BootstrapPlan(
                "n1",
                "/data",
                "old",
                4711,
                3,
                1_700_000_000_000L,
                5,
                "00000000000000ff",
                List.of("h2:1", "h3:1"),
                standing,
                opposed ? "n2 runs." : "",
                finished,
                "h1:1");
        return new OfflineBootstrap() {
            @Override
            public BootstrapPlan plan() {
                return plan;
            }

            @Override
            public String carryOut(String reason) {
                if (!execute) {
                    throw new IllegalStateException("the directory is only looked at");
                }
                return reason.isEmpty() ? clusterId : clusterId + "-for-" + reason;
            }

            @Override
            public void close() {
                // It holds nothing.
            }
        };
    }
}
