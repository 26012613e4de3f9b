package io.tidemark.scenarios.resets;

import static io.tidemark.scenarios.run.IdleGroup.allAt;

import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.replicated.DLedgerTransfer;
import io.tidemark.scenarios.replicated.Intervals;
import io.tidemark.scenarios.replicated.ReplicaSet;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/**
 * Clients query a DLedger follower while it is promoted. A query that the follower has delayed for its lookup in Tidemark must not get the
 * old copy in the new leader's table. A slow link to Tidemark keeps some queries waiting at all times.
 */
record QueriesAtPromotion() implements Scenario {
    private static final long COPIED = 20;
    private static final long COMMITTED = 80;
    private static final int CLIENTS = 8;

    /** Short enough for a load within the 2 s for which a query may wait. */
    private static final Duration LINK_DELAY = Duration.ofMillis(50);

    @Override
    public String name() {
        return "queries-at-promotion";
    }

    @Override
    public String description() {
        return "offset queries are in flight while a DLedger follower with a stale table is promoted";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        // One after the other, because even idle DLedger members take much CPU time.
        run(stage.side(BrokerKind.PLUGIN));
        run(stage.side(BrokerKind.STOCK));
    }

    private static void run(Side side) throws Exception {
        side.setForPlugin("tidemarkAttachTimeoutMillis", 20_000);
        Replication replication = new Replication.DLedger(Distribution.V5_5_1, Intervals.SHORT, 2);
        List<Broker> members = replication.installMembers(side);
        Map<Broker, List<Link>> links = new HashMap<>();
        for (Broker member : members) {
            links.put(member, side.linkToTidemark(member));
        }
        ReplicaSet replicas = new ReplicaSet(side, replication, members);
        Broker leader = replicas.awaitMaster();
        Broker follower = replicas.others(leader).get(0);
        Subscription orders = new Subscription(side, leader, side.topic(), side.group());
        orders.fillTo(COMMITTED);
        orders.commit(COPIED);
        orders.awaitAt(follower, COPIED);
        replicas.awaitConfigCopied(leader);
        replicas.awaitReplicated(leader);

        // The follower's next copy comes 10 s after the one that has just arrived.
        orders.commit(COMMITTED);
        links.getOrDefault(follower, List.of()).forEach(link -> link.delay(LINK_DELAY));
        if (side.hasPlugin()) {
            follower.process()
                    .await(
                            follower + " returns Tidemark's offset",
                            () -> query(orders, follower, 0).equals(Optional.of(COMMITTED)));
        }
        Queue<Long> offsets = new ConcurrentLinkedQueue<>();
        AtomicBoolean ended = new AtomicBoolean();
        List<Thread> clients = IntStream.range(0, CLIENTS)
                .mapToObj(i -> new Thread(
                        () -> queryUntil(ended, orders, follower, i % Traffic.QUEUES, offsets), "query-" + i))
                .toList();
        clients.forEach(Thread::start);
        try {
            follower.process().await("the queries flow", () -> offsets.size() >= CLIENTS);
            DLedgerTransfer transfer = new DLedgerTransfer(side.stage().remoting(), members);
            side.stage()
                    .report()
                    .fault(
                            side.name() + ": the follower's table is stale",
                            orders.offsetsAt(follower).equals(allAt(COPIED)));
            leader.process().await(leader + " steps down", () -> transfer.request(leader, follower));
            replicas.awaitMasterAmong(List.of(follower));
            int before = offsets.size();
            follower.process().await("the new leader responds", () -> offsets.size() >= before + CLIENTS);
        } finally {
            ended.set(true);
            for (Thread client : clients) {
                client.join();
            }
        }
        List<Long> stale =
                offsets.stream().filter(offset -> offset != COMMITTED).toList();
        orders.expect(
                "%d of %d queries get a stale offset %s".formatted(stale.size(), offsets.size(), Set.copyOf(stale)),
                stale.isEmpty());
        replicas.kill();
    }

    private static void queryUntil(
            AtomicBoolean ended, Subscription orders, Broker broker, int queueId, Queue<Long> offsets) {
        while (!ended.get()) {
            Instant sent = Instant.now();
            query(orders, broker, queueId).ifPresent(offset -> {
                offsets.add(offset);
                if (offset != COMMITTED && orders.side.hasPlugin()) {
                    // The times lead to the query in the broker's log.
                    orders.stage.report().note("a query of %s got %d at %s".formatted(sent, offset, Instant.now()));
                }
            });
            LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
        }
    }

    /** Returns -1 for "not found", and no offset after an error, which makes a client ask again. */
    private static Optional<Long> query(Subscription orders, Broker broker, int queueId) {
        try {
            return Optional.of(broker.admin()
                    .queryOffset(orders.topic, orders.group, queueId)
                    .orElse(-1L));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
