package io.tidemark.scenarios.saves;

import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.testkit.cluster.FreePorts;
import java.nio.file.Path;
import java.util.Map;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** A broker is removed from a broker container and added again, and the container is then killed. */
final class ContainerRestart implements Scenario {

    @Override
    public String name() {
        return "container";
    }

    @Override
    public String description() {
        return "a broker container removes its broker, adds it again, and is killed";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        Trial trial = new Trial(stage.side(BrokerKind.PLUGIN));
        Broker broker = trial.side().broker("container", Distribution.CONTAINER, JavaRuntime.current());
        Installation installation = broker.installation();
        int port = new FreePorts().nextForBroker(Installation.HOST);
        installation.writeResource(
                "container.conf",
                "listenPort=%d%nbindAddress=%s%nbrokerContainerIP=%2$s%nnamesrvAddr=%s%n"
                        .formatted(port, Installation.HOST, stage.nameServer().address()));
        installation.compile(getClass(), "WatchedContainer", installation.conf());
        Path settings = installation.conf().resolve("container.conf");
        broker.addJvmOption("--add-opens=java.base/java.lang=ALL-UNNAMED");
        broker.runInside("com.example.WatchedContainer", "-c", settings.toString(), "-b");
        trial.begin(broker, MESSAGES, EARLY);
        trial.check(
                "the plug-in's lines name the broker",
                () -> awaitLine(broker, "tidemark: attached .*" + broker.name()));

        String container = Installation.HOST + ":" + port;
        stage.remoting()
                .call(
                        container,
                        RequestCode.REMOVE_BROKER,
                        Map.of(
                                "brokerClusterName",
                                "cluster-" + broker.name(),
                                "brokerName",
                                broker.name(),
                                "brokerId",
                                0));
        trial.check(
                "the removed broker leaves no thread or hook", () -> awaitLine(broker, "hooks of the plug-in: \\[]"));
        stage.remoting()
                .call(
                        container,
                        RequestCode.ADD_BROKER,
                        Map.of("configPath", installation.conf().resolve("broker.conf")));
        broker.awaitPluginState("ATTACHED");

        broker.awaitOffsetFlush();
        trial.advance(broker, LATE);
        broker.kill();
        broker.start();
        int repeated = trial.finish(broker).tally().duplicates();
        stage.report().require("repeated after the kill: " + repeated, repeated == 0);
    }

    private static void awaitLine(Broker broker, String pattern) {
        broker.process()
                .await(
                        broker + " prints " + pattern,
                        () -> broker.log().stream().anyMatch(line -> line.matches(".*" + pattern + ".*")));
    }
}
