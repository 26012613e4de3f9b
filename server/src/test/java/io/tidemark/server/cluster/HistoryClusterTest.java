package io.tidemark.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.tidemark.client.Credentials;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.OffsetChange;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.EventsBody;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.RequestSigner;
import io.tidemark.core.protocol.ResponseCode;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.wire.RawClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** History, undo and bookmarks through the Java client, in a cluster with accounts, across a failover and a restart. */
@Tag("slow")
class HistoryClusterTest {

    private static final String SECRET = "q7/Gc2Rk0aXwN1pV";
    private static final String REASON = "replay after \"v2\" 回滚";
    private static final PositionKey FIRST = PositionKey.of("", "orders", "billing", 0);
    private static final PositionKey SECOND = PositionKey.of("", "orders", "billing", 1);
    private static final PositionKey PAYROLL = PositionKey.of("", "salaries", "payroll", 0);
    private static final Optional<String> BILLING = Optional.of("billing");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @RegisterExtension
    final LocalClusters clusters = new LocalClusters();

    @Test
    void aResetIsRecordedUndoneAndRememberedByEveryNode() throws Exception {
        LocalCluster cluster = clusters.create(directory, 3);
        Path accounts = Files.writeString(directory.resolve("accounts.conf"), """
                anonymous.*@public=GET
                ops.secretKey=%1$s
                ops.*@*=ADMIN
                app.secretKey=%1$s
                app.*@billing=COMMIT
                """.formatted(SECRET));
        cluster.set("accountsPath", accounts.toString());
        cluster.form();
        try (TidemarkClient ops = client(cluster, "ops");
                TidemarkClient app = client(cluster, "app")) {
            awaitSameEvents(cluster, 0);
            long committed = app.commit(new Position(FIRST, 100));
            ops.bookmarks().create("before", BILLING, "deploy");
            long reset = ops.operation(REASON)
                    .reset(List.of(new Position(FIRST, 40), new Position(SECOND, 7)))
                    .revision();

            HistoryEvent event = app.history()
                    .events(HistoryQuery.ofGroup("billing"))
                    .items()
                    .get(0);
            assertThat(event)
                    .extracting(e -> e.revision(), e -> e.kind(), e -> e.account(), e -> e.address(), e -> e.reason())
                    .containsExactly(reset, HistoryEvent.Kind.RESET, "ops", "127.0.0.1", REASON);
            assertThat(event.changes())
                    .extracting(OffsetChange::key, OffsetChange::before, OffsetChange::after)
                    .containsExactly(
                            tuple(FIRST, Optional.of(100L), Optional.of(40L)),
                            tuple(SECOND, Optional.empty(), Optional.of(7L)));
            assertPermissionsApply(ops, app);

            cluster.killLeader();
            cluster.awaitLeaderAmong(cluster.runningNodes());
            undo(ops, reset);
            assertThat(app.fetch(FIRST).offset()).contains(100L);
            assertThat(app.fetch(SECOND).offset()).isEmpty();

            // The killed node missed the undo.
            cluster.start();
            List<EventsBody.Event> events = awaitSameEvents(cluster, 3);
            assertThat(events)
                    .extracting(EventsBody.Event::kind, EventsBody.Event::reason, EventsBody.Event::undoes)
                    .containsExactly(
                            tuple("UNDO", "mistake", reset),
                            tuple("RESET", REASON, 0L),
                            tuple("BOOKMARK", "deploy", 0L));

            cluster.killAll();
            cluster.start();
            assertThat(awaitSameEvents(cluster, 3)).isEqualTo(events);
            assertThat(offsetsAsOf(app, reset)).containsExactly(40L, 7L);
            assertThat(offsetsAsOf(app, reset - 1)).containsExactly(100L);
            assertThat(offsetsAsOf(app, committed - 1)).isEmpty();
            List<Position> bookmarked = new ArrayList<>();
            app.bookmarks().forEachPosition("before", BILLING, bookmarked::add);
            assertThat(bookmarked).containsExactly(new Position(FIRST, 100));
        }
    }

    private static void assertPermissionsApply(TidemarkClient ops, TidemarkClient app) throws TidemarkException {
        long foreign = ops.operation("").set(List.of(new Position(PAYROLL, 1)));

        assertThat(ops.history().operation(foreign).items())
                .extracting(HistoryEvent::kind)
                .containsExactly(HistoryEvent.Kind.SET);
        assertThatThrownBy(() -> app.history().operation(foreign)).isInstanceOf(NoPermissionException.class);
        assertThatThrownBy(() -> app.history().events(HistoryQuery.ofGroup("payroll")))
                .isInstanceOf(NoPermissionException.class);
        assertThatThrownBy(() -> app.operation("").restore(foreign, List.of(), List.of(FIRST)))
                .isInstanceOf(NoPermissionException.class);
        assertThatThrownBy(() -> app.bookmarks().delete("before", BILLING, ""))
                .isInstanceOf(NoPermissionException.class);
    }

    private static void undo(TidemarkClient client, long revision) throws TidemarkException {
        HistoryResult<HistoryEvent> operation = client.history().operation(revision);
        assertThat(operation.complete()).isTrue();
        List<Position> positions = new ArrayList<>();
        List<PositionKey> removals = new ArrayList<>();
        for (OffsetChange change : operation.items().get(0).changes()) {
            change.before()
                    .ifPresentOrElse(
                            offset -> positions.add(new Position(change.key(), offset)),
                            () -> removals.add(change.key()));
        }
        client.operation("mistake").restore(revision, positions, removals);
    }

    private static List<Long> offsetsAsOf(TidemarkClient client, long revision) throws TidemarkException {
        return client.history().asOfRevision("billing", revision).items().stream()
                .map(sample -> sample.offset().orElseThrow())
                .toList();
    }

    /** Waits until every node has this many events of the group, checks that they are the same, and returns them. */
    private static List<EventsBody.Event> awaitSameEvents(LocalCluster cluster, int count) {
        List<List<EventsBody.Event>> all = new ArrayList<>();
        for (ClusterNode node : cluster.nodes()) {
            all.add(await(node + " has " + count + " events")
                    .atMost(ClusterNode.PATIENCE)
                    .ignoreException(IOException.class)
                    .until(() -> events(node), events -> events.size() == count));
        }
        assertThat(all).containsOnly(all.get(0));
        return all.get(0);
    }

    private static List<EventsBody.Event> events(ClusterNode node) throws Exception {
        RemotingCommand request =
                RemotingCommand.request(RequestCode.READ_HISTORY, 1, ExtFields.of(FieldName.CONSUMER_GROUP, "billing"));
        try (RawClient client = RawClient.connect(node.address())) {
            RemotingCommand response = client.call(new RequestSigner(SECRET).sign(request, "app"));
            if (response.code() != ResponseCode.SUCCESS) {
                throw new IOException(response.remark());
            }
            return EventsBody.decode(response.body()).events();
        }
    }

    private static TidemarkClient client(LocalCluster cluster, String account) {
        return cluster.clientBuilder()
                .credentials(new Credentials(account, SECRET))
                .build();
    }
}
