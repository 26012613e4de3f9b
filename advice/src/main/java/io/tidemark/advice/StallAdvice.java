package io.tidemark.advice;

import static io.tidemark.advice.GroupAdvice.step;

import io.tidemark.core.protocol.lag.GroupLagBody.Observer;
import io.tidemark.core.protocol.lag.GroupLagBody.Position;
import io.tidemark.core.protocol.lag.GroupLagBody.Step;
import io.tidemark.core.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The steps for a queue that is stalled without a known cause.
 *
 * @param broker "" if its name is not known
 * @param waiting the offset of the message that waits
 */
record StallAdvice(String group, String broker, Position queue, long waiting) {

    static List<Step> steps(String group, String broker, Position queue) {
        Long start = queue.queueStart();
        Long end = queue.queueEnd();
        Long lag = queue.lag();
        // The stored offset is behind the broker's while the nodes reject writes.
        long waiting = Math.max(queue.offset(), end != null && lag != null ? end - lag : start == null ? 0 : start);
        return new StallAdvice(group, broker, queue, waiting).steps();
    }

    private List<Step> steps() {
        List<Step> steps = new ArrayList<>(List.of(checkConsumer()));
        if (!broker.isEmpty()) {
            steps.add(step(
                    "To read the message that waits:",
                    "mqadmin",
                    "queryMsgByOffset",
                    "-b",
                    broker,
                    "-t",
                    queue.topic(),
                    "-i",
                    queueId(),
                    "-o",
                    Long.toString(waiting)));
        }
        Long repeats = queue.skipRepeats();
        if (repeats != null) {
            steps.add(step(
                    "The consumer has begun that message, and has not finished it. Skip it only if the consumer's log or"
                            + " threads name it: a listener that takes batches may hang in a later message."));
            steps.add(skip("A skip drops the message, and repeats "
                    + (repeats == 0
                            ? "no other message. Restart an ordered consumer afterwards, if its listener still hangs."
                            : "the " + Words.count(repeats, "message") + " after it, up to offset "
                                    + (waiting + repeats) + ", which the consumer may have processed.")));
        }
        return steps;
    }

    private Step checkConsumer() {
        String consumer = GroupAdvice.consumer(queue);
        return step(
                "The group waits at offset " + waiting + " of " + GroupAdvice.name(queue) + ". "
                        + (consumer.isEmpty()
                                ? "No consumer is known to have that queue; check that all have the same subscriptions:"
                                : "Check the log and threads of the consumer" + consumer
                                        + ", or restart it. For its threads:"),
                "mqadmin",
                "consumerStatus",
                "-g",
                group,
                "-i",
                Objects.toString(queue.client(), ""),
                "-s");
    }

    /** Without {@code useServerSideResetOffset}, mqadmin's reset of one queue resets all queues of the topic. */
    private Step skip(String effect) {
        Observer observer = queue.observer();
        String next = Long.toString(waiting + 1);
        if (observer == null) {
            return step(
                    effect + " This command only shows the plan:",
                    "tidemark",
                    "offsets",
                    "reset",
                    "--group",
                    group,
                    "--topic",
                    queue.topic(),
                    "--broker",
                    broker,
                    "--queue",
                    queueId(),
                    "--to-offset",
                    next);
        } else if (observer.resetsOneQueue()) {
            return step(
                    effect + " The broker only observes, so use RocketMQ's command, which skips at once:",
                    "mqadmin",
                    "resetOffsetByTime",
                    "-g",
                    group,
                    "-t",
                    queue.topic(),
                    "-b",
                    observer.address(),
                    "-q",
                    queueId(),
                    "-o",
                    next,
                    "-s",
                    "now");
        }
        return step(
                "Tidemark cannot skip the message while the broker only observes, and mqadmin can skip a single message only"
                        + " with useServerSideResetOffset=true, from RocketMQ 5.1 on. Let the listener accept that message, and restart the"
                        + " consumer.");
    }

    private String queueId() {
        return Integer.toString(queue.queueId());
    }
}
