package io.tidemark.client;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.lag.GroupStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The implementations of the public result interfaces. The interfaces are sealed and these records are hidden, so that a
 * result can gain a field without breaking applications.
 */
final class Results {

    private Results() {}

    /** Returns empty for the protocol's -1, which means that the position does not exist. */
    static Optional<Long> offset(long value) {
        return value < 0 ? Optional.empty() : Optional.of(value);
    }

    /** Has no boxed values, because an operation can have a million changes. An offset of -1 means that the position did not exist. */
    record Change(PositionKey key, long offsetBefore, long offsetAfter, long revision, long timeMillis)
            implements OffsetChange {

        @Override
        public Optional<Long> before() {
            return offset(offsetBefore);
        }

        @Override
        public Optional<Long> after() {
            return offset(offsetAfter);
        }

        @Override
        public Instant time() {
            return Instant.ofEpochMilli(timeMillis);
        }
    }

    record Sample(PositionKey key, Optional<Long> offset, Optional<Instant> time) implements OffsetSample {}

    record Event(
            long revision,
            Instant time,
            HistoryEvent.Kind kind,
            String account,
            String address,
            String reason,
            long operation,
            long undoes,
            String subject,
            List<OffsetChange> changes,
            long positions,
            String group)
            implements HistoryEvent {

        /** A node counts only a page's positions for a restricted account, and an event can span pages. */
        @Override
        public long positions() {
            return Math.max(positions, changes.size());
        }
    }

    record Found<T>(List<T> items, long revision, Optional<Instant> knownSince, boolean complete, boolean truncated)
            implements HistoryResult<T> {}

    record Mark(
            String name,
            Optional<String> group,
            long revision,
            Instant time,
            String account,
            String reason,
            long positions)
            implements Bookmark {}

    record Timed(OffsetAnswer answer, Optional<Instant> lastMove, boolean mayBeReset) implements TimedOffset {}

    record Group(
            GroupSummary summary,
            GroupStatus status,
            Optional<Long> lag,
            long unknownPositions,
            Optional<Duration> lagTime,
            Optional<Duration> unknownFor,
            Optional<GroupStatus> lastKnownStatus,
            Optional<Long> consumers,
            Optional<Long> expired,
            Optional<Long> deadLetters,
            Optional<Long> deadLettersPerMinute,
            Map<String, List<String>> causes,
            Optional<Long> stranded,
            Optional<Long> uncommitted,
            Optional<Double> inPerSecond,
            Optional<Double> outPerSecond,
            Optional<Duration> catchUpTime,
            Optional<Integer> retriedPercent,
            boolean needsAttention)
            implements GroupLag {}

    record QueueLag(
            PositionKey key,
            long offset,
            boolean held,
            Optional<Instant> lastMove,
            GroupStatus status,
            Optional<Long> queueStart,
            Optional<Long> queueEnd,
            Optional<Long> lag,
            Optional<Duration> lagTime,
            Optional<Duration> reportAge,
            Optional<Duration> unknownFor,
            Optional<GroupStatus> lastKnownStatus,
            Optional<Long> consumers,
            Optional<Long> expired,
            Optional<String> client,
            Optional<String> clientAddress,
            Optional<String> cause,
            Optional<Long> stranded,
            Optional<Long> uncommitted,
            Optional<Long> skipRepeats,
            List<String> filters,
            Optional<String> reset,
            Optional<String> resetClient,
            Optional<String> resetClientAddress,
            Optional<String> resetObservation,
            Optional<Long> resetTarget,
            Optional<Long> resetFrom,
            Optional<Long> resetConsumerOffset)
            implements PositionLag {}

    record GroupPositions(
            GroupLag group,
            List<PositionLag> positions,
            List<PositionLag> queuesWithoutOffset,
            List<NextStep> nextSteps,
            long revision,
            boolean stale)
            implements GroupLagDescription {}
}
