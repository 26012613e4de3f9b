package io.tidemark.rocketmq;

import io.tidemark.client.TidemarkClient;
import io.tidemark.testkit.RocketMqServer;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.ScriptLauncher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.apache.commons.io.FileUtils;
import org.apache.rocketmq.client.exception.MQClientException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Three Tidemark nodes and a RocketMQ cluster, shared by all test classes of a run. Each test uses its own topics and groups,
 * and restarts the processes that it stops. The logs stay in target/deployment until the next run.
 */
record Deployment(LocalCluster nodes, RocketMqCluster rocketMq, TidemarkClient client) implements AutoCloseable {

    /** Supplies the deployment as a parameter, and starts it on first use. */
    static final class Shared implements ParameterResolver {

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Deployment.class;
        }

        @Override
        public Deployment resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .computeIfAbsent(Deployment.class, key -> start(), Deployment.class);
        }
    }

    private static Deployment start() {
        Path directory = Path.of("target/deployment").toAbsolutePath();
        try {
            FileUtils.deleteDirectory(directory.toFile());
            return start(Files.createDirectories(directory));
        } catch (IOException | MQClientException e) {
            throw new ParameterResolutionException("cannot start the deployment in " + directory, e);
        }
    }

    private static Deployment start(Path directory) throws IOException, MQClientException {
        Path tree = Path.of("..").toAbsolutePath().normalize();
        LocalCluster nodes = new LocalCluster(
                directory.resolve("tidemark"),
                Collections.nCopies(3, RocketMqServer.HOST),
                new ScriptLauncher(tree, "256m", List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")));
        RocketMqCluster rocketMq = null;
        try {
            nodes.nodes().forEach(ClusterNode::startForming);
            rocketMq = new RocketMqCluster(directory.resolve("rocketmq"));
            nodes.awaitAllFollow();
            return new Deployment(nodes, rocketMq, nodes.clientBuilder().build());
        } catch (IOException | MQClientException | RuntimeException e) {
            if (rocketMq != null) {
                rocketMq.close();
            }
            nodes.close();
            throw e;
        }
    }

    @Override
    public void close() {
        client.close();
        rocketMq.close();
        nodes.close();
    }
}
