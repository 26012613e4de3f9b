package io.tidemark.failover.broker;

import io.tidemark.failover.history.broker.Action.Change;
import io.tidemark.failover.history.broker.Action.Clone;
import io.tidemark.failover.history.broker.Action.Delete;
import io.tidemark.failover.history.broker.Action.Listing;
import io.tidemark.failover.history.broker.Action.Reset;
import io.tidemark.failover.history.broker.Action.Watch;
import io.tidemark.failover.history.broker.Action.Write;
import io.tidemark.failover.history.broker.BrokerChecker;
import io.tidemark.failover.history.broker.BrokerHistory;
import io.tidemark.failover.history.broker.BrokerOperation.Status;
import io.tidemark.failover.history.broker.FenceChecker;
import io.tidemark.failover.history.broker.MirrorChecker;
import io.tidemark.failover.history.broker.RealTimeChecker;
import io.tidemark.failover.history.broker.UnseenChangesChecker;
import io.tidemark.failover.history.broker.WatchChecker;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.history.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** One broker with an {@link Owner} that writes and watches, an {@link Operator}, and a reader. */
public final class WatchLoad implements BrokerLoad {

    private static final Duration WRITE_PAUSE_MAX = Duration.ofMillis(30);

    /** Longer than the writer's pause, so that many writes are sent before their sender has seen a change. */
    private static final Duration PAUSE_MAX = Duration.ofMillis(80);

    private static final long WATCH_WAIT_MILLIS = 200;
    private static final int UNSEEN_CHANGES = 6;

    private final List<ClusterNode> nodes;
    private final Random random;
    private final BrokerRecorder recorder;
    private final Owner owner;
    private final BrokerClient operatorClient;
    private final Operator operator;
    private final Actors actors = new Actors();

    /** The watcher's and the operator's threads each take a step only with their permit. */
    private final Semaphore watching = new Semaphore(1, true);

    private final Semaphore operating = new Semaphore(1, true);

    private boolean suspended;
    private boolean finished;

    private WatchLoad(String broker, List<ClusterNode> nodes, Random random) {
        this.nodes = nodes;
        this.random = random;
        this.recorder = new BrokerRecorder(broker);
        try (BrokerClient client = new BrokerClient("owner", recorder, nodes, random)) {
            this.owner = Owner.claim(client, recorder);
        }
        this.operatorClient = new BrokerClient("operator", recorder, nodes, random);
        this.operator = new Operator(operatorClient, recorder, new Random(random.nextLong()));
    }

    /** Claims a new broker and starts the clients. */
    public static WatchLoad start(String broker, List<ClusterNode> nodes, Random random) {
        WatchLoad load = new WatchLoad(broker, nodes, random);
        load.startActors();
        return load;
    }

    private void startActors() {
        Random cells = new Random(random.nextLong());
        Random rows = new Random(random.nextLong());
        start(
                "writer",
                WRITE_PAUSE_MAX,
                client -> owner.write(client, List.of(operator.anyCell(cells), operator.anyCell(cells))));
        start("watcher", PAUSE_MAX, client -> with(watching, () -> owner.watch(client, WATCH_WAIT_MILLIS)));
        start("reader", PAUSE_MAX, client -> client.listRow(operator.anyRow(rows)));
        actors.start("operator", operatorClient, PAUSE_MAX, random, () -> with(operating, operator::change));
    }

    private void start(String name, Duration pauseMax, Consumer<BrokerClient> step) {
        BrokerClient client = new BrokerClient(name, recorder, nodes, random);
        actors.start(name, client, pauseMax, random, () -> step.accept(client));
    }

    private static void with(Semaphore permit, Runnable step) {
        permit.acquireUninterruptibly();
        try {
            step.run();
        } finally {
            permit.release();
        }
    }

    /**
     * Stops the watcher, makes some changes and then stops the operator too, so that no later change can hide the loss
     * of these unseen changes. The owner keeps writing.
     */
    public void suspendWithUnseenChanges(boolean overflow) {
        watching.acquireUninterruptibly();
        operating.acquireUninterruptibly();
        suspended = true;
        for (int i = 0; i < UNSEEN_CHANGES; i++) {
            actors.awaitThat("an acknowledged change", operator::change);
        }
        if (overflow) {
            operator.overflow();
        }
    }

    /** Lets the watcher catch up, and then restarts the operator. */
    public void resume() {
        try (BrokerClient client = new BrokerClient("watcher", recorder, nodes, random)) {
            catchUp(client);
        }
        release();
    }

    /** Causes an overflow while the watcher runs, and waits until the owner has reloaded its mirror. */
    public void overflow() {
        int before = owner.relists();
        with(operating, operator::overflow);
        actors.awaitThat("a relist after an overflow", () -> owner.relists() > before);
    }

    @Override
    public void awaitProgress() {
        actors.awaitMore(recorder, Write.class, 15);
        actors.awaitMore(recorder, Listing.class, 2);
        if (!suspended) {
            actors.awaitMore(recorder, Reset.class, 3);
            actors.awaitMore(recorder, Watch.class, 3);
        }
    }

    @Override
    public void finish() {
        actors.stop();
        try (BrokerClient client = new BrokerClient("owner", recorder, nodes, random)) {
            actors.awaitThat("the owner's last write", () -> owner.write(client, List.of()));
            catchUp(client);
            // A change with unknown outcome can still arrive, so only an empty watch shows that the listings are final.
            actors.awaitThat("listings that no change follows", () -> {
                Actors.readThroughEachNode(recorder, nodes, random);
                return owner.watch(client, 0);
            });
        }
        finished = true;
    }

    private void catchUp(BrokerClient client) {
        actors.awaitThat("a watch without changes", () -> owner.watch(client, 0));
    }

    @Override
    public List<BrokerRecorder> recorders() {
        return List.of(recorder);
    }

    @Override
    public List<Verdict> verdicts() {
        BrokerHistory history = recorder.history();
        List<BrokerChecker> checkers = new ArrayList<>(
                List.of(new RealTimeChecker(), new FenceChecker(), new WatchChecker(), new UnseenChangesChecker()));
        if (finished) {
            checkers.add(new MirrorChecker(owner.offsets()));
        }
        return checkers.stream().map(checker -> checker.check(history)).toList();
    }

    @Override
    public String summary() {
        return "%d resets, %d deletes, %d clones and %d writes acknowledged; %d changes unknown; %d watches, %d relists"
                .formatted(
                        recorder.successes(Reset.class),
                        recorder.successes(Delete.class),
                        recorder.successes(Clone.class),
                        recorder.successes(Write.class),
                        recorder.history().count(Change.class, Status.UNKNOWN),
                        recorder.successes(Watch.class),
                        owner.relists());
    }

    @Override
    public void close() {
        release();
        actors.stop();
    }

    private void release() {
        if (suspended) {
            suspended = false;
            watching.release();
            operating.release();
        }
    }
}
