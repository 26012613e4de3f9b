package io.tidemark.broker.host.progress;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.apache.rocketmq.store.timer.TimerMessageStore.MAGIC_DEFAULT;
import static org.apache.rocketmq.store.timer.TimerMessageStore.MAGIC_ROLL;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.RecordedLog;
import io.tidemark.broker.sync.port.Cursor;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.report.HookGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.store.timer.TimerRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimerDeliveriesTest {
    private static final Cursor DELIVERED = new Cursor(5_000, 700);

    private final List<TimerRequest> skipped = new ArrayList<>();
    private final CountDownLatch done = new CountDownLatch(1);
    private boolean delivers = true;
    private final TimerDeliveries queue =
            new TimerDeliveries(8, Mode.FULL, () -> delivers, skipped::add, new HookGuard(new RecordedLog()));

    private TimerRequest add(long dueMillis, long position, int magic) {
        TimerRequest request = new TimerRequest(position, 100, dueMillis, 0, magic);
        request.setLatch(done);
        queue.add(request);
        return request;
    }

    @Test
    void aDeliveredMessageIsCompletedWithoutACopy() throws InterruptedException {
        queue.skip(DELIVERED);
        TimerRequest request = add(4_999, 699, MAGIC_DEFAULT);

        assertThat(queue.poll(1, MILLISECONDS)).isNull();

        assertThat(skipped).containsExactly(request);
        assertThat(request.isSucc()).isTrue();
        assertThat(done.getCount()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "5000, 699, " + MAGIC_DEFAULT,
        "4999, 700, " + MAGIC_DEFAULT,
        "4999, 699, " + (MAGIC_DEFAULT | MAGIC_ROLL)
    })
    void aMessageThatIsDueLaterOrStoredLaterOrRolledPasses(long dueMillis, long position, int magic)
            throws InterruptedException {
        queue.skip(DELIVERED);
        TimerRequest request = add(dueMillis, position, magic);

        assertThat(queue.poll(1, MILLISECONDS)).isSameAs(request);
        assertThat(done.getCount()).isOne();
    }

    @ParameterizedTest
    @CsvSource({
        "FULL, orders, true",
        "FULL, RMQ_SYS_TRANS_HALF_TOPIC, true",
        "FULL, rmq_sys_wheel_timer, false",
        "OBSERVE, orders, false"
    })
    void theFullModeCompletesARequestThatHasNoTimerMessage(Mode mode, String topic, boolean isCompleted)
            throws InterruptedException {
        TimerDeliveries deliveries =
                new TimerDeliveries(8, mode, () -> true, skipped::add, new HookGuard(new RecordedLog()));
        MessageExt message = new MessageExt();
        message.setTopic(topic);
        TimerRequest request = new TimerRequest(1, 100, 1, 0, MAGIC_DEFAULT, message);
        request.setLatch(done);
        deliveries.add(request);

        assertThat(deliveries.poll(1, MILLISECONDS)).isSameAs(isCompleted ? null : request);
        assertThat(request.isSucc()).isEqualTo(isCompleted);
        assertThat(skipped).isEmpty();
    }

    @Test
    void aHeldMessageStaysWhereRocketMqWaitsForIt() throws InterruptedException {
        queue.hold();
        TimerRequest request = add(1, 1, MAGIC_DEFAULT);

        assertThat(queue.poll(1, MILLISECONDS)).isNull();
        assertThat(queue).containsExactly(request);

        queue.release();
        assertThat(queue.poll(1, MILLISECONDS)).isSameAs(request);
    }

    @Test
    void aBrokerThatDoesNotDeliverCanEmptyAHeldQueue() throws InterruptedException {
        queue.hold();
        delivers = false;
        TimerRequest request = add(1, 1, MAGIC_DEFAULT);

        assertThat(queue.poll(1, MILLISECONDS)).isSameAs(request);
    }

    @Test
    void aCursorDoesNotOutliveItsTerm() throws InterruptedException {
        queue.skip(DELIVERED);
        queue.hold();
        queue.release();
        TimerRequest request = add(1, 1, MAGIC_DEFAULT);

        assertThat(queue.poll(1, MILLISECONDS)).isSameAs(request);
    }

    @Test
    void theCursorStandsStillWhileNoMessageIsDue() throws InterruptedException {
        add(4_200, 600, MAGIC_DEFAULT);
        queue.poll(1, MILLISECONDS);

        assertThat(queue.trim(new Cursor(4_000, 500))).isEqualTo(new Cursor(4_000, 500));
        assertThat(queue.trim(new Cursor(9_000, 900))).isEqualTo(new Cursor(4_201, 601));
    }
}
