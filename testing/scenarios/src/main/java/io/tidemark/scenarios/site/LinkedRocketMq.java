package io.tidemark.scenarios.site;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * RocketMQ as a site has it: each release in a directory with lib and conf, a link to the current one, a store beside them, and an
 * unprivileged user. It is in the system's temporary directory, because that user may not be able to enter the source tree.
 */
final class LinkedRocketMq {

    private final Path root = Files.createTempDirectory("tidemark-rocketmq");
    private final Path link = root.resolve("rocketmq");
    private final Broker broker;

    LinkedRocketMq(Stage stage, String brokerName, Distribution release) throws IOException {
        stage.own(() -> {
            try {
                Files.copy(link.resolve("console.log"), stage.directory().resolve(root.getFileName() + ".log"));
            } finally {
                ClusterNode.deleteTree(root);
            }
        });
        Files.createSymbolicLink(link, unpack(release));
        Files.writeString(
                Files.createDirectories(root.resolve("bin")).resolve("java"),
                "#!/bin/sh\nexec setpriv --reuid nobody --regid 65534 --clear-groups '%s/bin/java' \"$@\"\n"
                        .formatted(JavaRuntime.current().home()));
        run(
                root,
                "chmod 755 . bin bin/java; install -d -o nobody home; install -o nobody /dev/null rocketmq/conf/broker.conf");
        Installation installation = new Installation(
                link, new JavaRuntime(root, JavaRuntime.current().major()));
        broker = stage.own(new Broker(installation, brokerName, stage.nameServer(), stage.remoting()));
        broker.useStore(store());
        broker.set("haSendHeartbeatInterval", 1_000);
        List.of("-Duser.home=", "-Djava.io.tmpdir=")
                .forEach(option -> broker.addJvmOption(option + root.resolve("home")));
    }

    Path store() {
        return root.resolve("home/store");
    }

    Broker broker() {
        return broker;
    }

    /** Runs commands of the manual as root, and returns their output with the manual's directory. */
    String run(Path directory, String commands) {
        String local = commands.replace("sudo ", "").replace("/opt/rocketmq", link.toString());
        return EndedProgram.in(directory, List.of("bash", "-ec", local))
                .requireSuccess()
                .replace(link.toString(), "/opt/rocketmq");
    }

    /** Unpacks a release, runs the manual's commands for a stopped broker, and deletes the old release. */
    void upgrade(Distribution release, String commands) throws IOException {
        Path old = link.toRealPath();
        Files.move(old.resolve("console.log"), unpack(release).resolve("console.log"));
        run(root, commands);
        ClusterNode.deleteTree(old);
    }

    private Path unpack(Distribution release) throws IOException {
        Installation unpacked = new Installation(
                root.resolve("rocketmq-" + release.version()), release.version(), List.of(), JavaRuntime.current());
        for (Path jar : release.jars()) {
            Files.copy(jar, unpacked.lib().resolve(jar.getFileName()));
        }
        run(unpacked.home(), "chmod -R a+rX .; chown nobody conf");
        return unpacked.home();
    }
}
