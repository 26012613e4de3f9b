package io.tidemark.broker.host.dledger;

import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.release.Symbol;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import org.apache.rocketmq.store.SelectMappedBufferResult;
import org.apache.rocketmq.store.timer.TimerLog;
import org.apache.rocketmq.store.timer.TimerMessageStore;

/**
 * The offset of the next message that the timer wheel schedules. RocketMQ's recovery lowers it to the end of the cut queue, so the wheel
 * would schedule the repaired messages a second time.
 */
final class TimerOffset {
    /** Where the checkpoint file has the offset. The recovery has lowered it only in memory. */
    private static final int CHECKPOINT_FIELD = 16;

    private TimerOffset() {}

    /** Returns to the checkpoint's offset. That can be beyond the queue until DLedger has learned its committed position again. */
    static void restore(TimerMessageStore timers, DledgerStore log) throws IOException {
        long offset;
        try (RandomAccessFile checkpoint = new RandomAccessFile(log.file("config/timercheck"), "r")) {
            checkpoint.seek(CHECKPOINT_FIELD);
            offset = checkpoint.readLong();
        }
        // Only a flush returns the log's end with its uncommitted tail.
        if (lastScheduledPosition(timers.getTimerLog())
                >= log.store.getCommitLog().flush()) {
            // A power cut has taken scheduled messages, and new ones can get their offsets.
            offset = Math.min(
                    offset,
                    log.store.findConsumeQueue(TimerMessageStore.TIMER_TOPIC, 0).getMaxOffsetInQueue());
        }
        if (offset > timers.getQueueOffset()) {
            Symbol.TIMER_READ_OFFSET.set(timers, offset);
            Symbol.TIMER_DONE_OFFSET.set(timers, offset);
        }
    }

    private static long lastScheduledPosition(TimerLog scheduled) {
        long entry = scheduled.getMappedFileQueue().getFlushedWhere() - TimerLog.UNIT_SIZE;
        SelectMappedBufferResult position =
                entry < 0 ? null : scheduled.getTimerMessage(entry + TimerLog.UNIT_PRE_SIZE_FOR_MSG);
        return RocketMqLog.read(position, Long.MAX_VALUE, ByteBuffer::getLong);
    }
}
