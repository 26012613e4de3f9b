package io.tidemark.broker.host.catalog;

import java.util.Map;
import org.apache.rocketmq.common.message.MessageRequestMode;
import org.apache.rocketmq.remoting.protocol.body.SetMessageRequestModeRequestBody;

/** The rows that {@code mqadmin setConsumeMode} has set to POP. Must not be loaded in RocketMQ 4.9. */
final class PopModes {
    private PopModes() {}

    /** Returns the lineage's {@code modes} for RocketMQ's table of modes by topic and group. */
    static long digest(Map<?, ?> modes) {
        long sum = 0;
        for (Object groups : modes.values()) {
            for (Object value : ((Map<?, ?>) groups).values()) {
                SetMessageRequestModeRequestBody mode = (SetMessageRequestModeRequestBody) value;
                if (mode.getMode() == MessageRequestMode.POP) {
                    sum += 1
                            + Integer.toUnsignedLong(31 * mode.getTopic().hashCode()
                                    + mode.getConsumerGroup().hashCode());
                }
            }
        }
        return sum;
    }
}
