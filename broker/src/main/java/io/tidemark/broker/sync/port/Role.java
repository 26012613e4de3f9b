package io.tidemark.broker.sync.port;

import io.tidemark.broker.wire.Texts;
import org.jspecify.annotations.Nullable;

/** What the broker is at one moment, as far as the plug-in is concerned. A change of role starts a new {@code Term}. */
public final class Role {
    public static final Role STARTING = new Role(Kind.STARTING, 0);
    public static final Role SLAVE = new Role(Kind.SLAVE, 0);
    public static final Role ACTING_MASTER = new Role(Kind.ACTING_MASTER, 0);
    public static final Role STOPPED = new Role(Kind.STOPPED, 0);

    enum Kind {
        /** The broker has not locked its store and opened its ports yet, or is between two roles. */
        STARTING,
        SLAVE,
        /** A slave that stands in for its master. Its log receives no messages meanwhile. */
        ACTING_MASTER,
        MASTER,
        STOPPED
    }

    final Kind kind;

    /** RocketMQ's master epoch or DLedger term, or 0 if the broker has neither. */
    public final long epoch;

    private Role(Kind kind, long epoch) {
        this.kind = kind;
        this.epoch = epoch;
    }

    public static Role master(long epoch) {
        return new Role(Kind.MASTER, epoch);
    }

    /** Whether the broker is a master, or acts as one. */
    public boolean isMaster() {
        return kind == Kind.MASTER || isActing();
    }

    public boolean isActing() {
        return kind == Kind.ACTING_MASTER;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Role && ((Role) other).kind == kind && ((Role) other).epoch == epoch;
    }

    @Override
    public int hashCode() {
        return 31 * kind.hashCode() + Long.hashCode(epoch);
    }

    @Override
    public String toString() {
        return "role=" + kind + " epoch=" + epoch;
    }

    /** Returns the name in a report, such as "acting-master". */
    public String label() {
        return Texts.label(kind);
    }
}
