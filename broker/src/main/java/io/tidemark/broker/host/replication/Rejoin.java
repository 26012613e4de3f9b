package io.tidemark.broker.host.replication;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.Role;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.broker.BrokerController;
import org.jspecify.annotations.Nullable;

/**
 * Makes a deposed master find its successor. It learns that address by registering at the name server, in a race with the successor's
 * registration, which the plug-in's load can delay. RocketMQ tries again only after up to 30 s, without replication meanwhile. Not
 * thread-safe.
 */
public final class Rejoin {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int ATTEMPTS_MAX = 10;

    private final BooleanSupplier knowsMaster;
    private final Runnable register;
    private int attemptsLeft;
    private long dueNanos;

    /** @param register must not block */
    Rejoin(BooleanSupplier knowsMaster, Runnable register) {
        this.knowsMaster = knowsMaster;
        this.register = register;
    }

    /** Returns null without a controller, and in an early release of RocketMQ 5 that cannot register in the background. */
    public static @Nullable Rejoin of(BrokerController controller) {
        Object replicas = Symbol.REPLICAS.call(controller);

        return !Symbol.REGISTER.isOf(replicas)
                ? null
                : new Rejoin(
                        () -> controller.getSlaveSynchronize().getMasterAddr() != null,
                        () -> Symbol.REGISTER.call(replicas));
    }

    /** Must be polled. */
    public void follow(Role role, long nowNanos) {
        if (role.epoch > 0) {
            attemptsLeft = ATTEMPTS_MAX;
            dueNanos = nowNanos + PAUSE_NANOS;
        } else if (role.equals(Role.SLAVE) && attemptsLeft > 0 && nowNanos - dueNanos >= 0) {
            attemptsLeft--;
            dueNanos = nowNanos + PAUSE_NANOS;
            if (!knowsMaster.getAsBoolean()) {
                register.run();
            }
        }
    }
}
