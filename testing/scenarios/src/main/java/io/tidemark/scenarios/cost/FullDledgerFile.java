package io.tidemark.scenarios.cost;

import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.rocketmq.client.producer.DefaultMQProducer;
import org.apache.rocketmq.common.message.Message;

/** A DLedger member has nearly filled a log file of the default size. Measures its clean start, and what its crash loses. */
public record FullDledgerFile() implements Scenario {

    private static final int MESSAGES = 800_000;
    private static final int BATCH = 1_000;
    private static final int STARTS = 7;
    private static final double RATIO_TARGET = 1.1;

    @Override
    public String name() {
        return "dledger-file";
    }

    @Override
    public String description() {
        return "the clean start and the crash of a DLedger member with a log file of 1 GiB";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Side stock = stage.side(BrokerKind.STOCK);
        Side plugin = stage.side(BrokerKind.PLUGIN);
        Broker without = fillAndStop(stock);
        Broker with = fillAndStop(plugin);
        // The sides take turns, because the machine's speed changes by more than the target allows.
        double[] ratios = new double[STARTS];
        for (int start = 0; start < STARTS; start++) {
            long stockMillis = startMillis(without);
            long pluginMillis = startMillis(with);
            stage.report().note("a start takes %d ms of CPU time against %d".formatted(pluginMillis, stockMillis));
            ratios[start] = (double) pluginMillis / stockMillis;
        }
        Arrays.sort(ratios);
        double median = ratios[STARTS / 2];
        stage.report()
                .target(
                        "a clean start takes %d %% of stock's CPU time".formatted(Math.round(100 * median)),
                        median <= RATIO_TARGET);
        long stockLacks = lackingAfterCrash(stock, without);
        long pluginLacks = lackingAfterCrash(plugin, with);
        stage.report()
                .require(
                        "after a crash, the queues lack %d of %d messages, and %d on stock"
                                .formatted(pluginLacks, MESSAGES, stockLacks),
                        pluginLacks == 0 && stockLacks > 0);
    }

    private static Broker fillAndStop(Side side) throws Exception {
        Broker member = new Replication.DLedger(Distribution.V5_3, Intervals.DEFAULT, 1)
                .installMembers(side)
                .get(0);
        List.of("mappedFileSizeCommitLog", "mappedFileSizeConsumeQueue", "maxIndexNum", "maxHashSlotNum")
                .forEach(member::unset);
        List.of("-Xmx1g", "-XX:TieredStopAtLevel=4").forEach(member::addJvmOption);
        member.start();
        side.createTopicAndGroup(member);
        fill(side, member);

        member.stop();
        return member;
    }

    private static long startMillis(Broker member) throws Exception {
        member.launch();
        member.awaitStarted();
        long millis = CpuTime.ofProcess(member.process().process().pid()).toMillis();
        member.awaitAttachedIfConfigured();
        member.stop();
        return millis;
    }

    private static long lackingAfterCrash(Side side, Broker member) throws Exception {
        member.start();

        member.kill();
        member.start();
        side.stage().nameServer().awaitMaster(side.topic(), member);
        member.awaitDispatched();
        long lacking = MESSAGES - queued(side, member);
        member.kill();
        return lacking;
    }

    private static void fill(Side side, Broker member) throws Exception {
        side.stage().nameServer().awaitMaster(side.topic(), member);
        DefaultMQProducer producer = new DefaultMQProducer("filler");
        producer.setNamesrvAddr(side.stage().nameServer().address());
        producer.setClientIP(Installation.HOST);
        producer.setRetryTimesWhenSendFailed(0);
        producer.setSendMsgTimeout(30_000);
        producer.start();
        try {
            for (int sent = 0; sent < MESSAGES; sent += BATCH) {
                producer.send(Stream.generate(() -> new Message(side.topic(), new byte[1_000]))
                        .limit(BATCH)
                        .toList());
            }
        } finally {
            producer.shutdown();
        }
        member.process().await("the queues have all messages", () -> queued(side, member) == MESSAGES);
    }

    private static long queued(Side side, Broker member) throws IOException {
        return member.admin().ends(side.topic(), Traffic.QUEUES).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }
}
