package io.tidemark.broker.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.core.protocol.ClaimResponseHeader;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.version.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(50) // shorter than MockNode's default request timeout
class ClusterGuardTest {
    @TempDir
    Path store;

    private final List<MockNode> nodes = new ArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    /** The cluster that received each note. */
    private final List<String> noted = new CopyOnWriteArrayList<>();

    private volatile String version = Releases.OLDEST_SUPPORTED;

    @AfterEach
    void close() throws IOException {
        for (MockNode node : nodes) {
            node.close();
        }
        awaitSurvey();
    }

    @Test
    void noConnectionUsesAForeignNodeAndOneWarningNamesIt() throws IOException {
        startNodes("A", "A", "F");
        Supplier<Tidemark> broker = startBroker();
        for (int i = 0; i < 30; i++) {
            note(broker);
        }
        awaitSurvey();

        assertThat(noted).hasSize(30).containsOnly("A");
        assertThat(warnings).singleElement().asString().startsWith(nodes.get(2).address() + " is a node of another");
    }

    @Test
    void aBrokerThatRestartsDuringAnOutageRemembersItsCluster() throws IOException {
        startNodes("A", "A", "F");
        note(startBroker());
        awaitSurvey();
        nodes.get(0).close();
        nodes.get(1).close();

        assertThatIOException().isThrownBy(() -> note(startBroker())).withMessageContaining("another Tidemark cluster");
    }

    @Test
    void aNodeOfAnUnsupportedReleaseGetsNoRequest() throws IOException {
        version = "0.7.0";
        startNodes("A");

        assertThatIOException()
                .isThrownBy(() -> note(startBroker()))
                .withMessageContaining("Upgrade the nodes to " + Releases.OLDEST_SUPPORTED + " first");
        assertThat(noted).isEmpty();
    }

    @Test
    void aTieNeedsTheBrokersOwnClaim() throws IOException {
        startNodes("A", "F");
        Supplier<Tidemark> broker = startBroker();
        assertThatIOException()
                .isThrownBy(() -> note(broker))
                .withMessageContaining("list only the nodes of one cluster");

        join(nodes.get(0), "A", "own:10911");

        await().ignoreException(RejectedException.class).untilAsserted(() -> note(broker));
        assertThat(noted).containsExactly("A");
    }

    @Test
    void aRunningBrokerMovesToARestoredClusterAndListsItsRowsAgain() throws IOException {
        startNodes("A", "A", "F");
        try (Tidemark tidemark = startBroker().get()) {
            assertThat(tidemark.follow(1, 0).relist).isFalse();
            awaitSurvey();
            nodes.get(0).close();
            join(nodes.get(1), "B", "other:10911");
            nodes.get(1).dropConnections();

            assertThatIOException().isThrownBy(() -> tidemark.follow(1, 0));
            assertThat(tidemark.follow(1, 0).relist).isTrue();
            assertThat(tidemark.follow(1, 0).relist).isFalse();
            tidemark.note("kind", "text", true);
        }
        assertThat(noted).containsExactly("B");
    }

    @Test
    void writesPassOverSilentAndStartingNodes() throws IOException {
        startNodes("A", "", "A");
        nodes.get(0).reading = false;
        Supplier<Tidemark> broker = startBroker();
        for (int i = 0; i < 15; i++) {
            note(broker);
        }

        assertThat(noted).hasSize(15).containsOnly("A");
        assertThat(warnings).isEmpty();
    }

    @Test
    void theSearchForTheLeaderPassesOverThatOfAnotherCluster() throws IOException {
        startNodes("A", "A", "F");
        for (MockNode follower : nodes.subList(0, 2)) {
            var asLeader = follower.script;
            ExtFields fields = ExtFields.builder()
                    .add("token", 0)
                    .addFlag("follower", true)
                    .build();
            follower.script = request -> request.code() == RequestCode.NODE_STATUS
                    ? asLeader.apply(request)
                    : RemotingFrameCodec.encode(RemotingCommand.response(request, 0, null, fields, new byte[] {1, 0}));
        }
        List<Integer> foreignCodes = new CopyOnWriteArrayList<>();
        nodes.get(2).script = nodes.get(2).script.compose(request -> {
            foreignCodes.add(request.code());
            return request;
        });
        try (Tidemark tidemark = startBroker().get()) {
            tidemark.note("kind", "text", true);
            awaitSurvey();
            foreignCodes.clear();
            await().during(Duration.ofMillis(300))
                    .pollInterval(Duration.ofMillis(5))
                    .until(() -> tidemark.advance(1, 1, List.of()).isEmpty() && !foreignCodes.isEmpty());
        }

        assertThat(foreignCodes).doesNotContain(RequestCode.ADVANCE_BROKER_OFFSETS);
    }

    private void startNodes(String... clusters) throws IOException {
        for (String cluster : clusters) {
            MockNode node = new MockNode();
            nodes.add(node);
            join(node, cluster, "other:10911");
        }
    }

    private void join(MockNode node, String cluster, String claimOwner) {
        List<NodeStatusBody.Member> members = List.of(new NodeStatusBody.Member("n0", "", "", true));
        byte[] status = new NodeStatusBody(
                        "n" + nodes.indexOf(node), "LEADER", "", 1, 1, "", cluster, "", "n0", "", 0, members, List.of())
                .encode();
        ClaimResponseHeader claim = new ClaimResponseHeader(1, 1, 0, claimOwner, 1, false, 0, 0, 0, 0, 0, 0, "", false);
        node.script = request -> {
            if (request.code() == RequestCode.NOTE_BROKER) {
                noted.add(cluster);
            }
            byte[] body = request.code() == RequestCode.NODE_STATUS ? status : new byte[] {1, 0};
            return RemotingFrameCodec.encode(RemotingCommand.response(
                    request, 0, null, claim.toFields().with(FieldName.VERSION, version), body));
        };
    }

    private Supplier<Tidemark> startBroker() throws IOException {
        PluginSettings settings = MockNode.settings(
                String.join(",", nodes.stream().map(MockNode::address).toList()));
        ClusterGuard guard =
                new ClusterGuard(settings, "broker-a", "own:10911"::equals, store.resolve("choice"), warnings::add);
        guard.start();
        return () -> new ClusterConnection(settings, "broker-a", guard);
    }

    private static void note(Supplier<Tidemark> broker) throws IOException {
        try (Tidemark tidemark = broker.get()) {
            tidemark.note("kind", "text", true);
        }
    }

    private static void awaitSurvey() {
        await().until(() -> Thread.getAllStackTraces().keySet().stream()
                .noneMatch(thread -> thread.getName().equals("tidemark-survey")));
    }
}
