package io.tidemark.failover.broker;

import io.tidemark.failover.history.broker.Action;
import io.tidemark.failover.history.broker.Action.Claim;
import io.tidemark.failover.history.broker.Action.Listing;
import io.tidemark.failover.history.broker.Action.Write;
import io.tidemark.failover.history.broker.BrokerHistory;
import io.tidemark.failover.history.broker.BrokerOperation.Status;
import io.tidemark.failover.history.broker.FenceChecker;
import io.tidemark.failover.history.broker.RealTimeChecker;
import io.tidemark.failover.history.broker.RivalWritesChecker;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.history.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Rival {@link RivalMaster}s of several brokers, of which every second one has epochs. */
public final class ClaimLoad implements BrokerLoad {

    private static final int BROKERS = 3;
    private static final int CLAIMANTS = 3;
    private static final Duration PAUSE_MAX = Duration.ofMillis(60);

    private final List<ClusterNode> nodes;
    private final Random random;
    private final List<BrokerRecorder> recorders = new ArrayList<>();
    private final Actors actors = new Actors();

    private ClaimLoad(List<ClusterNode> nodes, Random random) {
        this.nodes = nodes;
        this.random = random;
    }

    /** Starts the claimants. No broker whose name starts with the prefix may exist. */
    public static ClaimLoad start(String prefix, List<ClusterNode> nodes, Random random) {
        ClaimLoad load = new ClaimLoad(nodes, random);
        for (int i = 0; i < BROKERS; i++) {
            load.startBroker(prefix + "-" + i, i % 2 == 0);
        }
        return load;
    }

    private void startBroker(String broker, boolean epochs) {
        BrokerRecorder recorder = new BrokerRecorder(broker);
        recorders.add(recorder);
        LateRequests late = new LateRequests();
        for (int i = 0; i < CLAIMANTS; i++) {
            String name = "claimant-" + i;
            BrokerClient client = new BrokerClient(name, recorder, nodes, random);
            RivalMaster claimant = new RivalMaster(client, recorder, late, epochs, new Random(random.nextLong()));
            actors.start(broker + "-" + name, client, PAUSE_MAX, random, claimant::step);
        }
    }

    @Override
    public void awaitProgress() {
        for (BrokerRecorder recorder : recorders) {
            actors.awaitMore(recorder, Claim.class, 1);
            actors.awaitMore(recorder, Write.class, 3);
            actors.awaitMore(recorder, Listing.class, 1);
        }
    }

    @Override
    public void finish() {
        actors.stop();
        recorders.forEach(recorder -> Actors.readThroughEachNode(recorder, nodes, random));
    }

    @Override
    public List<BrokerRecorder> recorders() {
        return List.copyOf(recorders);
    }

    @Override
    public List<Verdict> verdicts() {
        List<Verdict> verdicts = new ArrayList<>();
        for (BrokerRecorder recorder : recorders) {
            BrokerHistory history = recorder.history();
            Stream.of(new RealTimeChecker(), new FenceChecker(), new RivalWritesChecker())
                    .forEach(checker -> verdicts.add(checker.check(history)));
        }
        return verdicts;
    }

    @Override
    public String summary() {
        return "claims: %s; writes: %s".formatted(outcomes(Claim.class), outcomes(Write.class));
    }

    private String outcomes(Class<? extends Action> kind) {
        return "%d acknowledged, %d fenced, %d unknown"
                .formatted(count(kind, Status.OK), count(kind, Status.FENCED), count(kind, Status.UNKNOWN));
    }

    /** Counts the operations of one kind, on all brokers, that ended with the given status. */
    public long count(Class<? extends Action> kind, Status status) {
        return recorders.stream()
                .mapToLong(recorder -> recorder.history().count(kind, status))
                .sum();
    }

    @Override
    public void close() {
        actors.stop();
    }
}
