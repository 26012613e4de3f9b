package io.tidemark.scenarios.restarts;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.Platform;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.util.Map;

/** A single broker and its push consumer are killed together and restarted. */
public record Restart(Platform platform) implements Scenario {

    /** The target: stock has at least this many times the duplicates of the plug-in. */
    static final int FACTOR = 10;

    @Override
    public String name() {
        return "restart-" + platform.release().version();
    }

    @Override
    public String description() {
        return "RocketMQ " + platform.label() + ": broker and consumer are killed and restarted";
    }

    @Override
    public void run(Stage stage) throws Exception {
        JavaRuntime java = platform.java();
        stage.start(1, Distribution.V5_5_1, Map.of());
        stage.report().compare("restart of " + platform.label(), stage.sideBySide(side -> run(side, java)), FACTOR);
    }

    Tally run(Side side, JavaRuntime java) throws Exception {
        Broker broker = side.broker("broker", platform.release(), java);
        broker.start();
        Traffic traffic = side.traffic(broker);
        side.meet();
        traffic.start();
        for (int kill = 0; kill < side.stage().options().kills(); kill++) {
            side.awaitKillPhase(broker, kill);
            side.kill(traffic, broker);
            broker.start();
            traffic.consumer().start();
            traffic.awaitFlow();
        }
        Tally tally = side.finish(traffic, broker);
        traffic.killWith(broker);
        return tally;
    }
}
