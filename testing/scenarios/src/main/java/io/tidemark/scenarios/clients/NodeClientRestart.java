package io.tidemark.scenarios.clients;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.NodeClient;
import io.tidemark.scenarios.rocketmq.Proxy;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Protocol;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;

/** A broker and a Node.js consumer are killed together and restarted. The proxy between them keeps running. */
record NodeClientRestart() implements Scenario {

    @Override
    public String name() {
        return "nodejs";
    }

    @Override
    public String description() {
        return "Node.js client through a proxy in cluster mode: killed with the broker; then reset in Tidemark";
    }

    @Override
    public void run(Stage stage) throws Exception {
        NodeClient.install();
        stage.start(3);
        stage.report().compare("Node.js client " + NodeClient.version(), stage.sideBySide(NodeClientRestart::run), 3);
    }

    private static Tally run(Side side) throws Exception {
        Broker broker = side.broker("broker", Distribution.V5_5, JavaRuntime.current());
        broker.set("timerWheelEnable", true);
        broker.start();
        Proxy proxy = side.stage()
                .own(new Proxy(
                        side.directory().resolve("proxy"), broker, side.stage().nameServer()));
        proxy.awaitStarted();
        Traffic traffic = side.traffic(broker, Protocol.NODEJS, proxy.grpcAddress());
        Tally tally = new WithholdingKills(side, broker, traffic).run();
        new RunningReset(side, broker, traffic).check();
        return tally;
    }
}
