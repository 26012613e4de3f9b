package io.tidemark.scenarios.lag;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;

/** Runs the {@link SlowGroups} on two brokers. */
record SlowScenario(String name, Distribution release) implements Scenario {
    @Override
    public String description() {
        return "RocketMQ " + release.version()
                + ": slow consumers with a backlog, a blocked message, and an unpolled consumer";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Broker first = start(stage, "broker-a");
        Broker second = start(stage, "broker-b");
        new SlowGroups(new GroupStage(stage, first), second, release != Distribution.V4_9)
                .check(new OfferedCommands(stage, Distribution.V5_5_1));
    }

    private Broker start(Stage stage, String brokerName) throws IOException {
        Broker broker = PilotScenario.broker(stage, brokerName, release);
        broker.installPlugin();
        broker.set("tidemarkServers", stage.tidemark().servers());
        broker.set("timerWheelEnable", true);
        broker.start();
        return broker;
    }
}
