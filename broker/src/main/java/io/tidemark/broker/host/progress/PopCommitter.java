package io.tidemark.broker.host.progress;

import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.sync.port.Role;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.common.ServiceThread;
import org.jspecify.annotations.Nullable;

/**
 * RocketMQ's thread that commits the offsets of POP requests. On a slave it sleeps for 5 s at a time, and then discards the offsets
 * that wait for it, even if the broker has become master meanwhile. Those messages would be delivered again. Not thread-safe.
 */
public final class PopCommitter {
    /** Null in RocketMQ 4, which has no POP. */
    private final @Nullable ServiceThread thread;

    private Role role = Role.STARTING;

    public PopCommitter(BrokerController controller) {
        thread = (ServiceThread) Symbol.POP_COMMITTER.call(Symbol.POP_PROCESSOR.call(controller));
    }

    /** Ends the sleep at each new role, while a new master still holds its POP requests. A needless wake-up does no harm. */
    public void follow(Role now) {
        if (thread != null && !now.equals(role)) {
            thread.wakeup();
        }
        role = now;
    }
}
