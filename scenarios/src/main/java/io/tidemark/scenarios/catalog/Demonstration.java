package io.tidemark.scenarios.catalog;

import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Producer;
import io.tidemark.scenarios.traffic.Tally;

/** The restart scenario for the quickstart: first the stock broker and then the plug-in, with a commentary. */
public final class Demonstration implements Scenario {

    private static final Platform PLATFORM = Platform.V5_5;

    @Override
    public String name() {
        return "demo";
    }

    @Override
    public String description() {
        return "kills a stock broker and then a broker with the plug-in, and prints the duplicates of each";
    }

    @Override
    public void run(Stage stage) throws Exception {
        String version = PLATFORM.release().version();
        stage.report().note("Fetching RocketMQ " + version + "; starting its name server and three Tidemark nodes");
        stage.start(3);
        Tally stock = demonstrate(stage, false, "Stock broker");
        Tally plugin = demonstrate(stage, true, "Broker with the jar in lib/ and tidemarkServers in broker.conf");
        stage.report().compare("restart of " + PLATFORM.label(), new Sides<>(stock, plugin), Restart.FACTOR);
    }

    private static Tally demonstrate(Stage stage, boolean withPlugin, String title) throws Exception {
        stage.report().note(title + ":");
        stage.report()
                .note("  sending %d messages/s to an unmodified consumer; kill -9 of broker and consumer; restart"
                        .formatted(Producer.MESSAGES_PER_SECOND));
        Tally tally = new Restart(PLATFORM).run(stage.side(withPlugin), JavaRuntime.current());
        stage.report()
                .note("  %d messages were consumed twice, %d skipped".formatted(tally.duplicates(), tally.skipped()));
        return tally;
    }
}
