package io.tidemark.scenarios.clients;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.util.Map;
import java.util.OptionalInt;

/**
 * A broker and a Java consumer that commits offsets itself are killed together and restarted.
 *
 * @param factor the target: stock has at least this many times the plug-in's duplicates; empty if there is no target
 */
record JavaClientRestart(String name, String client, Protocol protocol, OptionalInt factor) implements Scenario {

    @Override
    public String description() {
        return client + ": killed with the broker; then reset in Tidemark";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(3);
        Sides<Tally> tallies = stage.sideBySide(this::run);
        String label = client + ", " + Distribution.V5_5.version();
        factor.ifPresentOrElse(
                target -> stage.report().compare(label, tallies, target),
                () -> stage.report().compare(label, tallies));
    }

    private Tally run(Side side) throws Exception {
        Broker broker = side.broker("broker", Distribution.V5_5, JavaRuntime.current());
        broker.start();
        Traffic traffic =
                side.traffic(broker, protocol, side.stage().nameServer().address());
        traffic.start();
        for (int kill = 0; kill < side.stage().options().kills(); kill++) {
            awaitCommit(traffic, broker);
            side.awaitKillPhase(broker, kill);
            side.kill(traffic, broker);
            broker.start();
            traffic.consumer().start();
            traffic.awaitFlow();
        }
        Tally tally = side.finish(traffic, broker);
        new RunningReset(side, broker, traffic).check();
        return tally;
    }

    /** A lite pull consumer's timer sends no offsets in its first 10 s, so an earlier kill would repeat everything. */
    private static void awaitCommit(Traffic traffic, Broker broker) throws IOException {
        Map<Integer, Long> before = broker.admin().offsets(traffic.topic(), traffic.group());
        traffic.consumer()
                .process()
                .await(
                        traffic.group() + " commits offsets other than " + before,
                        () -> !broker.admin()
                                .offsets(traffic.topic(), traffic.group())
                                .equals(before));
    }
}
