package io.tidemark.broker.host.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.store.DispatchRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimerRewindTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a truncated queue,              rmq_sys_wheel_timer, 7,  7,  7",
        "an emptied queue,               rmq_sys_wheel_timer, 0,  0,  0",
        "the next message,               rmq_sys_wheel_timer, 10, 10, 10",
        "a backlog,                      rmq_sys_wheel_timer, 15, 15, 10",
        "a second dispatch,              rmq_sys_wheel_timer, 7,  12, 10",
        "a second dispatch after a cut,  rmq_sys_wheel_timer, 5,  7,  7",
        "another topic,                  orders,              7,  7,  10"
    })
    void onlyAnOffsetBeyondTheQueueMovesBack(String name, String topic, long offset, long queueEnd, long expected) {
        AtomicLong readOffset = new AtomicLong(10);

        new TimerRewind(() -> queueEnd, readOffset::get, readOffset::set)
                .dispatch(new DispatchRequest(topic, 0, 0, 1, 0, 0, offset, "", "", 0, 0, Map.of()));

        assertThat(readOffset).as(name).hasValue(expected);
    }
}
