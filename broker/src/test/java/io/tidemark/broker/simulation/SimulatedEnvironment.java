package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.port.Environment;
import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.RowPage;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The plug-in's view of a host's clocks. A watch is a request that is repeated whenever the plug-in polls it. */
final class SimulatedEnvironment implements Environment, PluginLog {
    private static final long EPOCH_MILLIS = 1_800_000_000_000L;
    private static final String NOTICE = "notice=";

    private final World world;
    private final Host host;
    private long pausedMillis;

    SimulatedEnvironment(World world, Host host) {
        this.world = world;
        this.host = host;
    }

    @Override
    public long nanos() {
        return TimeUnit.MILLISECONDS.toNanos(world.millis + pausedMillis);
    }

    @Override
    public long wallMillis() {
        return EPOCH_MILLIS + world.millis + host.clockOffsetMillis;
    }

    @Override
    public long random() {
        return world.random.nextLong();
    }

    @Override
    public void pause(long millis) {
        pausedMillis += millis;
    }

    @Override
    public Watch watch(Tidemark connection, long first) {
        return new Watch() {
            private long since = first;

            @Override
            public @Nullable RowPage poll() {
                if (!world.tidemark.isUp() || host.cutOff) {
                    return null;
                }
                try {
                    RowPage page = connection.watch(since, 0);
                    if (page.rows.isEmpty() && !page.relist && page.revision - since < 2) {
                        return null;
                    }
                    since = page.revision;
                    return page;
                } catch (IOException e) {
                    info("the watch failed and will be repeated: " + e.getMessage());
                    return null;
                }
            }

            @Override
            public void close() {
                connection.close();
            }
        };
    }

    @Override
    public void info(String message) {
        world.trace(() -> host.name + ": " + message);
    }

    @Override
    public void warn(String message) {
        info("WARN " + message);
        if (world.warnings != null) {
            world.warnings.accept(message);
        } else if (message.startsWith(NOTICE)) {
            world.oracle.notices.raised(
                    Objects.requireNonNull(host.broker), message.substring(NOTICE.length(), message.indexOf(':')));
        }
    }

    @Override
    public void error(String message, Throwable cause) {
        if (cause instanceof BrokerFault.Thrown) {
            info("ERROR " + message + ": " + cause.getMessage());
            return;
        }
        world.fail(new Violation(
                Violation.Kind.INTERNAL_ERROR,
                cause + " at " + Arrays.stream(cause.getStackTrace()).limit(4).toList()));
    }
}
