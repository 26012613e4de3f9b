package io.tidemark.scenarios.lag;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;

/**
 * Runs the {@link MistakenGroups} on one broker.
 *
 * @param javaMajor the version of the broker's Java
 */
record CausesScenario(String name, Distribution release, int javaMajor) implements Scenario {
    @Override
    public String description() {
        return "RocketMQ " + release.version()
                + ": mixed subscriptions, waiting resets, and dropped, shrunk and re-created topics";
    }

    @Override
    public void run(Stage stage) throws Exception {
        JavaRuntime java =
                javaMajor == Runtime.version().feature() ? JavaRuntime.current() : JavaRuntime.find(javaMajor);
        stage.start(1);
        Broker broker = stage.side(BrokerKind.PLUGIN).broker("broker", release, java);
        broker.set("timerWheelEnable", true);
        broker.start();
        new MistakenGroups(stage, broker).run();
    }
}
