package io.tidemark.scenarios.lag;

import static io.tidemark.scenarios.run.Report.requireEqual;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.Pair;
import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Traffic;

/** Scans a stock master and its slave under traffic, and then kills the master together with the consumer. */
record ScanScenario(String name, Distribution release) implements Scenario {

    private static final int SCANS_MAX = 20;

    @Override
    public String description() {
        return "a scan of stock brokers predicts the repeats of a master's death";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Side side = stage.side(BrokerKind.STOCK);
        Pair pair = Pair.install(side, release, JavaRuntime.current());
        pair.master().start();
        Traffic traffic = side.traffic(pair.master());
        traffic.start();
        pair.launchSlave();
        pair.slave().awaitStarted();
        pair.slave()
                .process()
                .await(
                        "the slave copies the offsets",
                        () -> pair.slave()
                                        .admin()
                                        .offsets(side.topic(), side.group())
                                        .size()
                                == Traffic.QUEUES);

        OperatorTools tools = new OperatorTools(stage);
        String nameServer = stage.nameServer().address();
        String screen = tools.screen("scan", "--namesrv", nameServer, "--duration", "5s");
        stage.report().note(screen);
        stage.report().check("the scan names the loss, its setting and the group", () -> {
            for (String text :
                    new String[] {"gains from Tidemark", "skip new messages", "brokerRole=SYNC_MASTER", side.group()}) {
                requireEqual("'" + text + "' in the scan", screen.contains(text), true);
            }
        });

        long predicted = scanBetweenCopies(tools, nameServer);
        traffic.killWith(pair.master());
        traffic.producer().stop();
        Broker promoted = pair.failOver();
        traffic.consumer().start();
        long repeated = traffic.drain(promoted).duplicates();
        stage.report()
                .require(
                        "the scan's " + predicted + " repeats are within 20 % of the real " + repeated,
                        Math.abs(repeated - predicted) <= predicted / 5);
    }

    /** Returns a figure that no copy to the slave will outdate within a second. RocketMQ 4 copies every 10 s, and RocketMQ 5 every 60 s. */
    private long scanBetweenCopies(OperatorTools tools, String nameServer) throws Exception {
        int secondsMax = release == Distribution.V4_9 ? 8 : 55;
        for (int i = 0; i < SCANS_MAX; i++) {
            JsonNode scan = tools.tidemarkJson("scan", "--namesrv", nameServer, "--duration", "1s");
            long now = scan.path("groups").path(0).path("now").asLong();
            if (now >= 4L * Producer.MESSAGES_PER_SECOND && now <= (long) secondsMax * Producer.MESSAGES_PER_SECOND) {
                return now;
            }
        }
        throw new IllegalStateException("no scan ended between two copies");
    }
}
