package io.tidemark.scenarios.traffic;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.List;
import org.apache.rocketmq.client.consumer.DefaultLitePullConsumer;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.message.MessageExt;

/** A process with RocketMQ's lite pull consumer. It uses no Tidemark code. */
public final class LitePullConsumerMain {

    private LitePullConsumerMain() {}

    /** Consumes until the process is killed. */
    public static void main(String[] words) throws MQClientException {
        ConsumerArguments arguments = ConsumerArguments.parse(words);
        boolean tuned = arguments.protocol() == Protocol.LITE_PULL_TUNED;
        DefaultLitePullConsumer consumer = new DefaultLitePullConsumer(arguments.group());
        arguments.configure(consumer);
        // Auto-commit cannot be tuned far enough: the client ignores an interval below 1 s.
        consumer.setAutoCommit(!tuned);
        consumer.subscribe(arguments.topic(), ConsumerArguments.FILTER);
        consumer.start();
        System.out.println(ConsumerArguments.STARTED);
        while (true) {
            List<MessageExt> messages = consumer.poll();
            for (MessageExt message : messages) {
                arguments.journal().record(Long.parseLong(new String(message.getBody(), US_ASCII)), true);
            }
            // A commit covers all that poll() has returned, so it must follow the processing.
            if (tuned && !messages.isEmpty()) {
                consumer.commit(consumer.assignment(), true);
            }
        }
    }
}
