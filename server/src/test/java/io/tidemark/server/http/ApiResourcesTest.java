package io.tidemark.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.protocol.CommitOffsetsBody;
import io.tidemark.raft.FailureKind;
import io.tidemark.raft.StoreFailure;
import io.tidemark.raft.StoreFigures;
import io.tidemark.raft.StoreFigures.Peer;
import io.tidemark.raft.StoreFigures.Snapshots;
import io.tidemark.raft.StoreStatus;
import io.tidemark.raft.StoreStatus.Member;
import io.tidemark.raft.TableChange;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.remoting.ServedStore;
import io.tidemark.server.settings.HttpSettings;
import io.tidemark.server.settings.ShownSetting;
import io.tidemark.table.Claimant;
import io.tidemark.table.TableSummary;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What docs/reference/http.md promises of the API. */
class ApiResourcesTest {

    ServedStore served;
    HttpListener listener;
    HttpTestClient client;

    @BeforeEach
    void listen() throws Exception {
        served = ServedStore.withDefaults();
        listener = HttpListener.start(
                new HttpSettings("127.0.0.1", 0, Optional.empty(), List.of()),
                ApiResources.of(
                        served.store,
                        served.listener.localRequests(),
                        List.of(new ShownSetting("nodeId", "n1", true)),
                        () -> 0,
                        () -> "",
                        "broker-a"),
                new Troubles());
        client = new HttpTestClient(listener.address());
    }

    @AfterEach
    void close() throws Exception {
        listener.close();
        served.close();
    }

    private void commit(CommitOffsetsBody.Builder batch) throws Exception {
        assertThat(served.connect().call(served.commitBatch(batch)).code()).isZero();
    }

    private static String withoutTime(String body) {
        return body.replaceFirst("\"timeMillis\":\\d{13},", "");
    }

    @Test
    void brokersAreListedWhileThereIsALeader() throws Exception {
        assertThat(client.get("/api/v1/brokers").body()).isEqualTo("{\"supported\":true,\"brokers\":[]}");
        served.store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.CLAIMS));
        served.store.changeAndWait(TableChange.claim("", 0, new Claimant(3, "10.0.0.7:10911", 1, false)));

        assertThat(client.get("/api/v1/brokers").body().replaceFirst("Millis\":\\d+", "Millis\":0"))
                .isEqualTo("{\"supported\":true,\"brokers\":[{\"broker\":\"broker-a\",\"defaultBroker\":true,"
                        + "\"attached\":true,\"owner\":\"10.0.0.7:10911\",\"epoch\":3,\"acting\":false,\"token\":2,"
                        + "\"lastWriteAgeMillis\":0,\"skipped\":0,\"unseenChanges\":0}]}");
        served.store.changeAndWait(TableChange.raiseFormatLevel(FormatLevel.LINEAGE));
        served.store.changeAndWait(TableChange.note("", "failed", "a \"b\""));
        assertThat(client.get("/api/v1/brokers").body())
                .contains(",\"noticeKind\":\"failed\",\"notice\":\"a \\\"b\\\"\",\"noticeAgeMillis\":");
        assertThat(client.get("/api/v1/brokers?max=1").statusCode()).isEqualTo(400);

        served.store.failWith(new StoreFailure(FailureKind.UNAVAILABLE, "no leader"));
        assertThat(client.get("/api/v1/brokers").statusCode()).isEqualTo(503);
    }

    @Test
    void groupsAreListed() throws Exception {
        commit(CommitOffsetsBody.builder().add("", "orders", "billing", 0, 1).add("", "orders", "billing", 1, 1));

        assertThat(withoutTime(client.get("/api/v1/groups").body()))
                .isEqualTo("{\"revision\":1,\"stale\":false,\"groups\":["
                        + "{\"group\":\"billing\",\"topics\":1,\"positions\":2,\"brokers\":1,\"movedMillis\":1000,\"committedMillis\":1000}],"
                        + "\"next\":null}");
        assertThat(client.json("/api/v1/groups?consistency=stale").get("stale").asBoolean())
                .isTrue();
    }

    @Test
    void searchPagesTogetherListAllMatchingGroups() throws Exception {
        CommitOffsetsBody.Builder batch = CommitOffsetsBody.builder();
        for (int i = 10; i < 30; i++) {
            batch.add("", "orders", (i % 2 == 0 ? "Billing-" : "stock-") + i, 0, 1);
        }
        commit(batch);

        List<String> found = new ArrayList<>();
        String after = "";
        while (!after.equals("null")) {
            JsonNode page = client.json("/api/v1/groups?search=bILL&max=3&after=" + after);
            page.get("groups").forEach(group -> found.add(group.get("group").asText()));
            after = page.get("next").asText();
        }

        assertThat(found).hasSize(10).isSorted().allMatch(group -> group.startsWith("Billing-"));
    }

    @Test
    void aGroupsPositionsAreShownAtEveryBroker() throws Exception {
        commit(CommitOffsetsBody.builder()
                .add("", "orders", "%RETRY%x", 3, 42)
                .add("broker-b", "orders", "%RETRY%x", 0, 7));

        assertThat(withoutTime(client.get("/api/v1/groups/%25RETRY%25x").body()))
                .isEqualTo("{\"group\":\"%RETRY%x\",\"revision\":1,\"stale\":false,\"positions\":["
                        + "{\"broker\":\"\",\"topic\":\"orders\",\"queueId\":3,\"offset\":42,\"held\":false,"
                        + "\"movedMillis\":1000,\"committedMillis\":1000,\"movedPerSecond\":null},"
                        + "{\"broker\":\"broker-b\",\"topic\":\"orders\",\"queueId\":0,\"offset\":7,\"held\":false,"
                        + "\"movedMillis\":1000,\"committedMillis\":1000,\"movedPerSecond\":null}],"
                        + "\"next\":null}");
    }

    @Test
    void aGroupOfManyPositionsComesInPages() throws Exception {
        for (String topic : List.of("t1", "t2")) {
            CommitOffsetsBody.Builder batch = CommitOffsetsBody.builder();
            for (int queue = 0; queue < 40_000; queue++) {
                batch.add("", topic, "billing", queue, queue);
            }
            commit(batch);
        }

        JsonNode first = client.json("/api/v1/groups/billing");
        assertThat(first.get("positions")).hasSize(40_000);
        assertThat(first.get("next").asText()).isEqualTo("t1@billing");
        JsonNode last = client.json("/api/v1/groups/billing?after=t1@billing");
        assertThat(last.get("positions")).hasSize(40_000);
        assertThat(last.get("next").isNull()).isTrue();
    }

    @Test
    void errorsHaveAMessageAndAFittingStatus() throws Exception {
        assertThat(client.get("/api/v1/groups/nobody").statusCode()).isEqualTo(404);
        assertThat(client.get("/api/v1/groups/a@b").statusCode()).isEqualTo(400);
        assertThat(client.get("/api/v1/groups?max=0").body()).isEqualTo("{\"error\":\"max=0, expected 1 to 10000\"}");
        assertThat(client.get("/api/v1/cluster?verbose").statusCode()).isEqualTo(400);

        served.store.failWith(new StoreFailure(FailureKind.UNAVAILABLE, "no leader"));
        assertThat(client.get("/api/v1/groups").statusCode()).isEqualTo(503);
        assertThat(client.get("/api/v1/groups").body()).isEqualTo("{\"error\":\"no leader\"}");
    }

    @Test
    void lagIsPagedAndLeftOutWhenUnknown() throws Exception {
        commit(CommitOffsetsBody.builder().add("", "orders", "billing", 0, 1).add("", "orders", "stock", 0, 2));

        JsonNode first = client.json("/api/v1/lag?max=1");
        JsonNode last = client.json(
                "/api/v1/lag?max=1&after=" + URLEncoder.encode(first.get("next").asText(), UTF_8));
        JsonNode group = client.json("/api/v1/lag/stock");

        assertThat(first.findValuesAsText("group")).containsExactly("billing");
        assertThat(last.findValuesAsText("group")).containsExactly("stock");
        assertThat(last.get("next").isNull()).isTrue();
        assertThat(group.at("/positions/0/offset").asLong()).isEqualTo(2);
        assertThat(group.at("/summary/unknownPositions").asLong()).isEqualTo(1);
        assertThat(group.findValues("lag")).isEmpty();
    }

    @Test
    void lagAndHistoryRejectInvalidParameters() throws Exception {
        for (String path : List.of(
                "lag?status=stuck",
                "lag/billing?consumerGroup=stock",
                "history/billing?samples=true",
                "samples/billing?sinceMillis=x",
                "as-of/billing",
                "bookmarks?name=x")) {
            assertThat(client.get("/api/v1/" + path).statusCode()).as(path).isEqualTo(400);
        }
        assertThat(client.get("/api/v1/lag/nobody").statusCode()).isEqualTo(404);
    }

    @Test
    void permitsForLargeResponsesAreReleased() throws Exception {
        commit(CommitOffsetsBody.builder().add("", "orders", "billing", 0, 1));

        for (int i = 0; i < 10; i++) {
            assertThat(client.get("/api/v1/groups/billing").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void theClusterIsShownAsTheAskedNodeSeesIt() throws Exception {
        served.store.statusIs(new StoreStatus(
                "n1",
                "c0ffee",
                StoreStatus.Role.FOLLOWER,
                "n2",
                "h2:10911",
                4,
                new TableSummary(97, 4, 0, 1, 13, 0xabL),
                List.of(
                        new Member("n1", "h1:10912", true, "h1:10911"),
                        new Member("n2", "h2:10912", true, "h2:10911"),
                        new Member("n3", "h3:10912", true, ""),
                        new Member("n4", "h4:10912", false, "")),
                List.of("the disk is nearly full")));
        served.store.figuresAre(new StoreFigures(
                97,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                StoreFigures.NONE.snapshots(),
                List.of(
                        new Peer("n2", "LEADER", 4, 100, -3, Duration.ofSeconds(1), List.of(), 2),
                        new Peer("n3", "FOLLOWER", 3, 50, 47, Duration.ofSeconds(9), List.of("cut off"), 2)),
                0));

        JsonNode cluster = client.json("/api/v1/cluster");

        assertThat(cluster.get("leader").asText()).isEqualTo("n2");
        assertThat(cluster.get("tableHash").asText()).isEqualTo("00000000000000ab");
        List<String> members = new ArrayList<>();
        cluster.get("members")
                .forEach(member -> members.add("%s %s reachable=%s behind=%s trouble=%s"
                        .formatted(
                                member.get("name").asText(),
                                member.get("role").asText(),
                                member.get("reachable"),
                                member.get("behind"),
                                member.get("trouble"))));
        assertThat(members)
                .containsExactly(
                        "n1 FOLLOWER reachable=true behind=3 trouble=[\"the disk is nearly full\"]",
                        "n2 LEADER reachable=true behind=0 trouble=[]",
                        "n3 FOLLOWER reachable=false behind=50 trouble=[\"cut off\"]",
                        "n4  reachable=false behind=0 trouble=[]");
    }

    @Test
    void snapshotsAndSettingsAreShown() throws Exception {
        served.store.figuresAre(new StoreFigures(
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                new Snapshots(890, 7, Duration.ofMillis(15), Duration.ofSeconds(8), 9, 10),
                List.of(),
                0));

        assertThat(client.get("/api/v1/snapshots").body())
                .isEqualTo("{\"index\":890,\"bytes\":7,\"tookMillis\":15,\"ageMillis\":8000,\"failures\":9,"
                        + "\"diskFreeBytes\":10}");
        assertThat(client.get("/api/v1/settings").body())
                .isEqualTo("{\"settings\":[{\"name\":\"nodeId\",\"value\":\"n1\",\"given\":true}]}");
    }
}
