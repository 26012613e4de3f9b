package io.tidemark.broker.sync;

import io.tidemark.broker.sync.report.Status;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.wire.Tidemark;
import java.io.IOException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Sends notices while the broker has no term that would. Belongs to the thread {@code tidemark-sync}, except for {@link #abort}. */
final class EarlyNotices {
    private static final long POLL_MILLIS = 10;
    private static final long RETRY_MILLIS = 200;

    /** The plug-in's status without a term. */
    final Status status = new Status(Status.State.LOADING, 0);

    private final Context context;
    private volatile @Nullable Tidemark connection;

    EarlyNotices(Context context) {
        this.context = context;
    }

    /** May wait for Tidemark. Returns the next pause in milliseconds. */
    long step(BooleanSupplier hasTerm) {
        if (!context.notices.hasUnsent()) {
            return POLL_MILLIS;
        }
        try (Tidemark tidemark = context.connect()) {
            connection = tidemark;
            if (!hasTerm.getAsBoolean()) {
                context.notices.send(tidemark);
            }
            status.cause = "";
            return POLL_MILLIS;
        } catch (IOException e) {
            status.cause = String.valueOf(e.getMessage());
            return RETRY_MILLIS;
        }
    }

    /** Makes a waiting {@link #step} return, so that a new term starts at once. */
    void abort() {
        Tidemark sending = connection;
        if (sending != null) {
            sending.close();
        }
    }
}
