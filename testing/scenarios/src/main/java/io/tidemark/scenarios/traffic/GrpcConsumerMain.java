package io.tidemark.scenarios.traffic;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;

/** A process with the simple consumer of RocketMQ's gRPC client. It uses no Tidemark code. */
public final class GrpcConsumerMain {

    private static final int BATCH_MAX = 32;

    private GrpcConsumerMain() {}

    /** Consumes until the process is killed. */
    public static void main(String[] words) throws ClientException, InterruptedException {
        ConsumerArguments arguments = ConsumerArguments.parse(words);
        SimpleConsumer consumer = ClientServiceProvider.loadService()
                .newSimpleConsumerBuilder()
                .setClientConfiguration(ClientConfiguration.newBuilder()
                        .setEndpoints(arguments.address())
                        .setRequestTimeout(Duration.ofSeconds(20))
                        .enableSsl(false)
                        .build())
                .setConsumerGroup(arguments.group())
                .setAwaitDuration(Duration.ofSeconds(1))
                .setSubscriptionExpressions(Map.of(arguments.topic(), FilterExpression.SUB_ALL))
                .build();
        System.out.println(ConsumerArguments.STARTED);
        while (true) {
            while (Files.exists(Path.of(ConsumerArguments.STUCK_FILE))) {
                Thread.sleep(200);
            }
            try {
                consumer.receive(BATCH_MAX, Duration.ofMillis(ConsumerArguments.INVISIBLE_MILLIS))
                        .forEach(message -> consume(arguments, consumer, message));
            } catch (ClientException e) {
                System.err.println("receive failed, retrying: " + e);
                Thread.sleep(200);
            }
        }
    }

    private static void consume(ConsumerArguments arguments, SimpleConsumer consumer, MessageView message) {
        boolean withheld = arguments.withholding()
                && message.getTag()
                        .filter(ConsumerArguments.WITHHOLD_TAG::equals)
                        .isPresent();
        withheld |= message.getProperties().containsKey(Workload.FAIL_ONCE) && message.getDeliveryAttempt() == 1;
        long id = Long.parseLong(US_ASCII.decode(message.getBody()).toString());
        arguments.journal().record(id, !withheld);
        if (!withheld) {
            var unused = consumer.ackAsync(message).exceptionally(failure -> {
                System.err.println("the acknowledgement of message " + id + " failed: " + failure);
                return null;
            });
        }
    }
}
