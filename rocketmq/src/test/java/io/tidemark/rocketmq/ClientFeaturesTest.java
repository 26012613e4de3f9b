package io.tidemark.rocketmq;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.client.Bookmark;
import io.tidemark.client.ClaimedGroup;
import io.tidemark.client.ConditionFailedException;
import io.tidemark.client.ConditionalOffset;
import io.tidemark.client.FencedException;
import io.tidemark.client.GroupDescription;
import io.tidemark.client.GroupFilter;
import io.tidemark.client.GroupLag;
import io.tidemark.client.GroupListener;
import io.tidemark.client.GroupWatch;
import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.OffsetChange;
import io.tidemark.client.OffsetSample;
import io.tidemark.client.Operation;
import io.tidemark.client.PositionLag;
import io.tidemark.client.ReadOptions;
import io.tidemark.client.RefusedException;
import io.tidemark.client.TidemarkClient;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.testkit.cluster.ClusterNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The client's history, bookmarks, lag, watch, conditional commits and claims, against three real nodes. */
@Tag("slow")
@ExtendWith(Deployment.Shared.class)
class ClientFeaturesTest {

    private final Deployment deployment;
    private final TidemarkClient client;

    ClientFeaturesTest(Deployment deployment) {
        this.deployment = deployment;
        this.client = deployment.client();
    }

    @Test
    void failedConditionChangesNoPosition() throws Exception {
        PositionKey key = client.key("orders", "conditions", 0);
        PositionKey other = client.key("orders", "conditions", 1);
        client.commitIf(List.of(ConditionalOffset.ifAbsent(new Position(key, 10))));
        client.commitIf(List.of(ConditionalOffset.ifForward(new Position(key, 20))));
        client.commitIf(List.of(ConditionalOffset.ifOffsetIs(new Position(key, 15), 20)));

        Position back = new Position(key, 14);
        for (ConditionalOffset failing : List.of(
                ConditionalOffset.ifAbsent(back),
                ConditionalOffset.ifForward(back),
                ConditionalOffset.ifOffsetIs(back, 20))) {
            assertThatThrownBy(
                            () -> client.commitIf(List.of(ConditionalOffset.always(new Position(other, 1)), failing)))
                    .isInstanceOf(ConditionFailedException.class);
        }
        assertThat(client.fetchAll(List.of(key, other)).offsets()).containsExactly(Optional.of(15L), Optional.empty());
    }

    @Test
    void newOwnerFencesOnlyTheFormerOwnerOfItsScope() throws Exception {
        PositionKey key = client.key("orders", "claimed", 0);
        ClaimedGroup zombie = client.claim("claimed", "queue-0", "a");
        ClaimedGroup neighbour = client.claim("claimed", "queue-1", "a");
        zombie.commit(new Position(key, 10));

        ClaimedGroup owner = client.claim("claimed", "queue-0", "b");
        owner.commit(new Position(key, 20));
        assertThatThrownBy(() -> zombie.commit(new Position(key, 11))).isInstanceOf(FencedException.class);
        zombie.release();
        owner.commitIf(List.of(ConditionalOffset.ifOffsetIs(new Position(key, 30), 20)));
        neighbour.commit(new Position(client.key("orders", "claimed", 1), 1));
        owner.release();

        assertThatThrownBy(() -> owner.commit(new Position(key, 40))).isInstanceOf(FencedException.class);
        assertThat(client.fetch(key).offset()).contains(30L);
        assertThat(owner.token()).isGreaterThan(zombie.token());
    }

    @Test
    void operationIsRecordedAndCanBeUndone() throws Exception {
        PositionKey key = client.key("orders", "undone", 0);
        PositionKey added = client.key("orders", "undone", 1);
        client.commit(new Position(key, 10));
        client.bookmarks().create("before", Optional.of("undone"), "");
        Operation operation = client.operation("a mistake");
        long first = operation.set(List.of(new Position(key, 99)));
        long second = operation.reset(List.of(new Position(added, 5))).revision();

        HistoryResult<HistoryEvent> recorded = client.history().operation(second);
        assertThat(recorded.complete()).isTrue();
        assertThat(recorded.items()).extracting(HistoryEvent::revision).containsExactly(first, second);
        assertThat(recorded.items()).extracting(HistoryEvent::reason).containsOnly("a mistake");
        assertThat(recorded.items())
                .flatExtracting(HistoryEvent::changes)
                .extracting(OffsetChange::before)
                .containsExactly(Optional.of(10L), Optional.empty());
        assertThat(client.history().asOfRevision("undone", first).items())
                .extracting(OffsetSample::offset)
                .containsExactly(Optional.of(99L));

        List<Position> saved = new ArrayList<>();
        client.bookmarks().forEachPosition("before", Optional.empty(), saved::add);
        client.operation("").restore(second, saved, List.of(added));

        assertThat(client.fetchAll(List.of(key, added)).offsets()).containsExactly(Optional.of(10L), Optional.empty());
        assertThat(client.history()
                        .events(HistoryQuery.ofGroup("undone").limit(1))
                        .items())
                .extracting(HistoryEvent::undoes)
                .containsExactly(second);
        assertThat(client.bookmarks().list(Optional.of("undone")))
                .extracting(Bookmark::name)
                .containsExactly("before");
        client.bookmarks().delete("before", Optional.empty(), "");
        assertThatThrownBy(() -> client.bookmarks().forEachPosition("before", Optional.empty(), saved::add))
                .isInstanceOf(RefusedException.class);
    }

    @Test
    void pastOffsetsAreReadByTime() throws Exception {
        PositionKey key = client.key("orders", "past", 0);
        long first = client.commitByOperator(List.of(new Position(key, 10)));
        Instant then = client.history().operation(first).items().get(0).time();
        TwinGroups.await("the clock advances").until(() -> Instant.now().isAfter(then.plusMillis(1)));
        client.commitByOperator(List.of(new Position(key, 20)));

        assertThat(client.history().asOf("past", then.minusMillis(1)).items()).isEmpty();
        assertThat(client.history().asOf("past", then).items())
                .extracting(OffsetSample::offset)
                .containsExactly(Optional.of(10L));
        assertThat(client.history().asOf("past", Instant.MAX).items())
                .extracting(OffsetSample::offset)
                .containsExactly(Optional.of(20L));
    }

    @Test
    void lagIsUnknownWithoutABrokersReport() throws Exception {
        PositionKey key = client.key("orders", "unreported", 0);
        client.commit(new Position(key, 10));

        assertThat(client.lag().groups(GroupFilter.all().containing("unreported")))
                .extracting(GroupLag::lag)
                .containsExactly(Optional.empty());
        PositionLag position =
                client.lag().group("unreported").orElseThrow().positions().get(0);
        assertThat(position.key()).isEqualTo(key);
        assertThat(position.lastMove())
                .isPresent()
                .isEqualTo(client.fetchTimed(key, ReadOptions.linearizable()).lastMove());
        assertThat(client.lag().group("missing")).isEmpty();
    }

    @Test
    @SuppressWarnings("try") // the watch is only closed
    void watchAndClaimSurviveTheLeadersDeath() throws Exception {
        PositionKey key = PositionKey.of("", "orders", "watched", 0);
        List<Long> seen = new CopyOnWriteArrayList<>();
        GroupListener listener = new GroupListener() {
            @Override
            public void listed(GroupDescription group) {
                group.positions().forEach(position -> seen.add(position.offset()));
            }

            @Override
            public void changed(List<OffsetChange> changes) {
                changes.forEach(change -> seen.add(change.after().orElseThrow()));
            }
        };
        try (TidemarkClient patient = deployment
                        .nodes()
                        .clientBuilder()
                        .deadline(ClusterNode.PATIENCE)
                        .build();
                GroupWatch unused = patient.watch("watched", listener)) {
            ClaimedGroup claim = patient.claim("watched", "", "a");
            List<CompletableFuture<Long>> commits = IntStream.rangeClosed(1, 300)
                    .mapToObj(offset -> claim.commitAsync(new Position(key, offset)))
                    .toList();
            commits.get(10).get();
            ClusterNode killed = deployment.nodes().killLeader();
            try {
                assertThat(commits.stream().map(CompletableFuture::join)).isSorted();
                claim.commit(new Position(key, 301));
                TwinGroups.await("the watch sees the last commit").until(() -> seen.contains(301L));
            } finally {
                killed.start();
                deployment.nodes().awaitAllFollow();
            }
        }
        assertThat(seen).isSorted();
    }
}
