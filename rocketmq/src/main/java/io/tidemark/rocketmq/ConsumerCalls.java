package io.tidemark.rocketmq;

import java.lang.StackWalker.Option;
import org.apache.rocketmq.client.impl.consumer.MQConsumerInner;

/**
 * Detects whether the caller is a consumer's start or shutdown. RocketMQ's consumers never close their offset store. Their
 * shutdown persists one last time on an application thread, through the same method that the scheduler calls every 5 s.
 * The scheduler must not block, but a shutdown must, or the last offsets would be lost when the process exits
 * (apache/rocketmq#3143).
 *
 * <p>It reads the call stack, because the alternatives fail:
 *
 * <ul>
 *   <li>The consumer's state stays {@code RUNNING} until its shutdown has finished.
 *   <li>An {@code RPCHook} would have to be passed to the consumer's constructor.
 *   <li>Blocking on every other thread would block the lite pull consumer's {@code commit} with its lock held.
 *   <li>Frameworks would never call a separate {@code close} method.
 * </ul>
 */
final class ConsumerCalls {

    private static final StackWalker STACK = StackWalker.getInstance(Option.RETAIN_CLASS_REFERENCE);

    private ConsumerCalls() {}

    static boolean isStarting() {
        return isCalling("start");
    }

    static boolean isShuttingDown() {
        return isCalling("shutdown");
    }

    private static boolean isCalling(String method) {
        return STACK.walk(
                frames -> frames.anyMatch(frame -> frame.getMethodName().equals(method)
                        && MQConsumerInner.class.isAssignableFrom(frame.getDeclaringClass())));
    }
}
