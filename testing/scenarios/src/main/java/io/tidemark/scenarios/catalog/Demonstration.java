package io.tidemark.scenarios.catalog;

import io.tidemark.scenarios.duplicates.DuplicateCount;
import io.tidemark.scenarios.duplicates.DuplicatesTable;
import io.tidemark.scenarios.duplicates.Failure;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Producer;

/** The quickstart's controller switch-over on each kind of broker, with a commentary. */
public final class Demonstration implements Scenario {

    private final DuplicatesTable table = new DuplicatesTable();

    @Override
    public String name() {
        return "demo";
    }

    @Override
    public String description() {
        return "kills the masters of a stock, a tuned and a plug-in broker, and prints the duplicates of each";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Report report = stage.report();
        report.note("Fetching RocketMQ " + Distribution.V5_3.version()
                + "; starting its name server, its controller and three Tidemark nodes.");
        report.note("Three pairs of master and slave run in turn:");
        report.note("  stock        RocketMQ's defaults");
        report.note("  tuned stock  flushConsumerOffsetInterval=" + BrokerKind.TUNED_INTERVAL.toMillis());
        report.note("  Tidemark     the jar in lib/, and tidemarkServers in broker.conf");
        report.note("Each pair gets " + Producer.MESSAGES_PER_SECOND + " messages/s for an unmodified consumer.");
        report.note("kill -9 then ends master and consumer, and the controller promotes the slave.");
        report.note("This takes two to three minutes.");
        new DuplicateCount(Failure.CONTROLLER, table).run(stage);
    }

    /** Returns the results, which are empty until the demonstration has run. */
    public DuplicatesTable table() {
        return table;
    }
}
