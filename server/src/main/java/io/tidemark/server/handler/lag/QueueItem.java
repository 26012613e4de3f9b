package io.tidemark.server.handler.lag;

import static io.tidemark.server.lag.PositionStanding.orNull;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.LagCause;
import io.tidemark.core.protocol.lag.QueueDetails;
import io.tidemark.core.protocol.lag.ResetObservation;
import io.tidemark.core.protocol.lag.ResetState;
import io.tidemark.server.lag.LagStanding;
import io.tidemark.server.lag.PositionStanding;
import io.tidemark.server.lag.RowLag;
import org.jspecify.annotations.Nullable;

/**
 * One queue in a group's description.
 *
 * @param i the index of its position in the row, or {@link #NO_OFFSET}
 */
record QueueItem(RowLag row, int i, int queueId, PositionStanding lag) {
    static final int NO_OFFSET = -1;

    LagStanding standing() {
        LagCause cause = lag.cause();
        return new LagStanding(
                lag.status(), row.isUnknown(), row.expired(queueId) > 0 || (cause != null && cause.isAbandoned()));
    }

    /** Returns the id of the queue's consumer, which is the same on all brokers; "" if it is unknown. */
    String consumer() {
        QueueDetails.Client client = row.details().client(queueId);
        return client == null ? "" : client.id();
    }

    /** @param isAtFault whether the queue's first message, and nothing else, is what its consumer hangs in */
    GroupLagBody.Position toPosition(boolean isAtFault) {
        long uncommitted = row.uncommitted(lag, queueId, true);
        boolean hasOffset = i != NO_OFFSET;
        QueueDetails.Client client = lag.lag() == 0 ? null : row.details().client(queueId);
        LagCause cause = lag.cause();
        return new GroupLagBody.Position(
                RowKey.broker(row.key()),
                RowKey.topic(row.key()),
                queueId,
                hasOffset ? row.offsets().offset(i) : -1,
                hasOffset && row.offsets().held(i),
                hasOffset ? row.movedMillis(i) : 0,
                lag.status(),
                orNull(lag.queueStart()),
                orNull(lag.queueEnd()),
                orNull(lag.lag()),
                orNull(lag.lagMillis()),
                orNull(lag.reportAgeMillis()),
                orNull(row.unknownMillis()),
                (hasOffset && row.hasNoLastStatus(i)) ? true : null,
                row.isUnknown() ? null : orNull(row.details().group().consumers()),
                orNull(row.expired(queueId)),
                client == null || client.id().isEmpty() ? null : client.id(),
                client == null || client.address().isEmpty() ? null : client.address(),
                cause == null ? null : cause.token(),
                lag.stranded() == 0 ? null : lag.stranded(),
                uncommitted == 0 ? null : uncommitted,
                isAtFault ? orNull(row.skipRepeats(lag, queueId)) : null,
                cause == LagCause.MIXED_FILTERS ? row.details().filters() : null,
                hasOffset ? reset() : null,
                observer());
    }

    private GroupLagBody.@Nullable Observer observer() {
        String address = row.observer();
        return address == null
                ? null
                : new GroupLagBody.Observer(address, row.details().resetsOnServer());
    }

    private GroupLagBody.@Nullable Reset reset() {
        ResetState state = row.reset(i);
        if (state == null) {
            return null;
        }
        QueueDetails.Client client = state == ResetState.FOLLOWED || row.isUnknown()
                ? null
                : row.details().client(queueId);
        String id = client == null || client.id().isEmpty() ? null : client.id();
        String address = client == null || client.address().isEmpty() ? null : client.address();
        QueueDetails.Reset reported = row.isUnknown() ? null : row.details().observedReset(queueId);
        ResetObservation seen = reported == null ? null : ResetObservation.ofCode(reported.observation());
        // The report of a held position may be about an earlier reset.
        if (reported == null
                || seen == null
                || seen.state() != state
                || (row.offsets().held(i) && reported.target() != row.offsets().offset(i))) {
            return GroupLagBody.Reset.of(state, id, address);
        }
        Long offset = reported.offset() < 0 ? null : reported.offset();
        boolean isFrom = state == ResetState.FOLLOWED || seen == ResetObservation.UNMOVED;
        boolean isAnonymous = seen == ResetObservation.NO_CONSUMER || seen == ResetObservation.NOT_SUBSCRIBED;
        return new GroupLagBody.Reset(
                state.token(),
                isAnonymous ? null : id,
                isAnonymous ? null : address,
                seen.token(),
                reported.target(),
                isFrom ? offset : null,
                isFrom ? null : offset);
    }
}
