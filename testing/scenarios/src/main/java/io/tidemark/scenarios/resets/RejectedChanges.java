package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.client.RefusedException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.scenarios.clients.CountingConsumer;
import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.lag.OperatorTools;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Platform;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Mqadmin;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.Tidemark;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;

/** An operator changes offsets that the site lacks, and then those of a broker that is cut off, which gets a later reset from mqadmin. */
record RejectedChanges(Platform platform) implements Scenario {

    private static final long QUEUED = 30;
    private static final long END = 40;

    @Override
    public String name() {
        return "rejected-changes-" + platform.release().version();
    }

    @Override
    public String description() {
        return "changes of a wrong broker, topic or queue, and of a broker that is cut off";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        stage.allow("dropped-changes");
        for (BrokerKind kind : List.of(BrokerKind.STOCK, BrokerKind.PLUGIN)) {
            run(stage.side(kind));
        }
    }

    private void run(Side side) throws Exception {
        Broker broker = side.broker("broker", platform.release(), platform.java());
        List<Link> links = side.linkToTidemark(broker);
        broker.start();
        Subscription orders = new Subscription(side, broker, side.topic(), side.group());
        orders.fillTo(END);
        orders.commit(END);
        if (side.hasPlugin()) {
            changeWhatIsMissing(orders);
            links.forEach(Link::cut);
            resetWhileCutOff(orders);
        }
        new Mqadmin(side, platform).run("resetOffsetByTime", "-g", orders.group, "-t", orders.topic, "-s", "0");
        links.forEach(Link::heal);
        if (side.hasPlugin()) {
            side.stage().report().check("Tidemark takes mqadmin's offset", () -> orders.awaitInTidemark(0));
        }

        CountingConsumer consumer = orders.pushConsumer();
        consumer.client.start();
        orders.sendAndAwait(consumer::received);
        broker.process().await("the group has caught up", orders::isSettled);
        int missing = Subscription.missing(consumer.received(), 0, END);
        orders.expect("after mqadmin's reset to the start, " + missing + " messages are missing", missing == 0);
        broker.kill();
    }

    private static void changeWhatIsMissing(Subscription orders) throws Exception {
        Report report = orders.stage.report();
        TidemarkClient client = orders.stage.tidemark().client();
        String broker = orders.broker.name();
        Map<PositionKey, String> causes = Map.of(
                PositionKey.of("", orders.topic, orders.group, 0), " on " + broker,
                PositionKey.of(broker, "missing", orders.group, 0), "has no topic missing",
                PositionKey.of(broker, orders.topic, orders.group, 99), "no consumer reads queue 99");
        for (Map.Entry<PositionKey, String> wrong : causes.entrySet()) {
            String rejection = rejection(client, wrong.getKey());
            report.require("a reset is rejected: " + rejection, rejection.contains(wrong.getValue()));
        }

        orders.broker.admin().createGroup("newcomer");
        orders.broker.admin().createGroup("importer");
        orders.broker.admin().createTopic("fresh", 2);
        report.require(
                "a reset in a topic that was created just now is accepted",
                rejection(client, PositionKey.of(broker, "fresh", "newcomer", 1))
                        .isEmpty());

        OperatorTools tools = new OperatorTools(orders.stage);
        Files.writeString(
                orders.stage.directory().resolve("partly.csv"),
                "broker,topic,group,queueId,offset\n%1$s,fresh,importer,0,0\n%1$s,missing,importer,0,0\n"
                        .formatted(broker));
        report.check("an import with one missing topic changes nothing, unless it skips that line", () -> {
            tools.shell("tidemark offsets import partly.csv --execute", 1);
            requireEqual(
                    "the imported positions",
                    client.describeGroup("importer").positions().size(),
                    0);
            tools.shell("tidemark offsets import partly.csv --skip-invalid --execute", 0);
            requireEqual(
                    "the imported positions",
                    client.describeGroup("importer").positions().size(),
                    1);
        });
    }

    /** Returns why a reset of a position is rejected, or "". */
    private static String rejection(TidemarkClient client, PositionKey key) throws TidemarkException {
        try {
            client.operation("").reset(List.of(new Position(key, 0)));
            return "";
        } catch (RefusedException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static void resetWhileCutOff(Subscription orders) throws Exception {
        Tidemark tidemark = orders.stage.tidemark();
        Tidemark.awaitValue(
                "the broker is attached",
                () -> tidemark.client().listBrokers().brokers().get(0).attached(),
                false);
        OperatorTools tools = new OperatorTools(orders.stage);
        String reset = "tidemark offsets reset -g %s -t %s --to-offset %d --execute"
                .formatted(orders.group, orders.topic, QUEUED);
        orders.stage.report().check("a reset for the absent broker is stored only with --queue-if-absent", () -> {
            tools.shell(reset, 1);
            orders.awaitInTidemark(END);
            tools.shell(reset + " --queue-if-absent", 0);
            orders.awaitInTidemark(QUEUED);
        });
    }
}
