package io.tidemark.failover.run;

import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.NodeNetwork;
import io.tidemark.testkit.load.ClientLoad;
import io.tidemark.testkit.load.Observations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** One round, as its fault sees it: the cluster under load, and the fault's reports. The run's thread owns it. */
public final class Round {

    private static final long NOT_YET = -1;

    private static final Duration RESPONSE_MAX = Duration.ofSeconds(3);

    private final Stage stage;
    private final ClientLoad load;
    private final Observations observations;
    private final Random random;
    private final RunPlan plan;

    private final List<String> proofs = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private final List<String> excused = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private long faultBeganNanos = NOT_YET;
    private long healedNanos = NOT_YET;
    private long gapsFromNanos = NOT_YET;
    private long loadEndedNanos = Long.MAX_VALUE;

    Round(Stage stage, ClientLoad load, Observations observations, Random random, RunPlan plan) {
        this.stage = stage;
        this.load = load;
        this.observations = observations;
        this.random = random;
        this.plan = plan;
    }

    public LocalCluster cluster() {
        return stage.cluster();
    }

    /** Returns the directory that is kept if the round fails. */
    public Path directory() {
        return stage.directory();
    }

    /** As {@link Stage#network}. */
    public NodeNetwork network() {
        return stage.network();
    }

    public ClientLoad load() {
        return load;
    }

    /** What the clients have seen so far. */
    public Observations observations() {
        return observations;
    }

    /** Returns the source of all the round's random choices. */
    public Random random() {
        return random;
    }

    /** One of these, by the seed. */
    public <T> T anyOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** Returns the duration of a fault that has no fixed length: a third of the round. */
    public Duration hold() {
        return plan.length().dividedBy(3);
    }

    /** As {@link #hold}, but no shorter than this, however short the round is. */
    public Duration holdAtLeast(Duration least) {
        return hold().compareTo(least) > 0 ? hold() : least;
    }

    /** Call just before the fault is injected. The first call counts. */
    public void faultBegins() {
        if (faultBeganNanos == NOT_YET) {
            faultBeganNanos = observations.elapsedNanos();
        }
    }

    /** Call when the fault has ended. The last call counts. */
    public void healed() {
        healedNanos = observations.elapsedNanos();
    }

    /** Counts gaps from now on instead of from the start of the fault. Call just before a later event that is checked. */
    public void gapsCountFromNow() {
        gapsFromNanos = observations.elapsedNanos();
    }

    /** Records evidence that the fault took effect. A round without any fails. */
    public void prove(String fact) {
        proofs.add(fact);
    }

    /** Adds a remark to the result. */
    public void tell(String remark) {
        remarks.add(remark);
    }

    /** Records a missed limit without failing the round, because the machine may be busy. */
    public void excuse(String unkept) {
        excused.add(unkept);
    }

    /** Fails the round with the message {@code otherwise} unless the condition holds. */
    public void require(boolean holds, String otherwise) {
        if (!holds) {
            failures.add(otherwise);
        }
    }

    /** As {@link #requireUnlessBusy}, for a duration. */
    public void requireWithin(Duration limit, Duration took, String what) {
        requireUnlessBusy(took.compareTo(limit) <= 0, tooLong(limit, took, what));
    }

    /** Requires the bound within which a node responds to every request. Quick runs check it too. */
    public void requireResponseInTime(Duration took, String what) {
        requireIf(plan.exclusive(), took.compareTo(RESPONSE_MAX) <= 0, tooLong(RESPONSE_MAX, took, what));
    }

    private static String tooLong(Duration limit, Duration took, String what) {
        return "%s took %d ms, expected at most %d ms".formatted(what, took.toMillis(), limit.toMillis());
    }

    /** Requires something that an unexpected election would break; see {@link Fault#quickElectionTimeout}. */
    public void requireStableLeadership(boolean holds, String otherwise) {
        requireIf(plan.judgesElections(), holds, otherwise);
    }

    /** Returns the nodes' election timeout, or nothing if they use the default. */
    public Optional<Duration> electionTimeout() {
        return plan.electionTimeout();
    }

    /** As {@link #requireUnlessBusy}, for a count of events that delays can cause, such as elections. */
    public void requireAtMost(long limit, long count, String what) {
        requireUnlessBusy(count <= limit, "%s: %d, expected at most %d".formatted(what, count, limit));
    }

    /**
     * As {@link #require}, for a condition that a busy machine may break. A run that does not check time limits only reports
     * it.
     */
    public void requireUnlessBusy(boolean holds, String otherwise) {
        requireIf(plan.judgesTime(), holds, otherwise);
    }

    private void requireIf(boolean judged, boolean holds, String otherwise) {
        if (judged) {
            require(holds, otherwise);
        } else if (!holds) {
            excuse(otherwise);
        }
    }

    /**
     * Waits until the other nodes have a leader and acknowledge commits again, lets the clients run for a while, and returns
     * that leader.
     */
    public ClusterNode goOnWithout(ClusterNode lost) throws InterruptedException {
        ClusterNode next = cluster().awaitLeaderAmong(cluster().others(lost));
        load.awaitAcknowledged(1);
        goOn(hold());
        return next;
    }

    /** Lets the clients run for the given time. */
    public void goOn(Duration time) throws InterruptedException {
        Thread.sleep(time.toMillis());
    }

    /** Lets the clients go on until the time has passed since the given {@link System#nanoTime}. */
    public void goOnUntil(long sinceNanos, Duration time) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(time.toNanos() - (System.nanoTime() - sinceNanos));
    }

    /** What was proven so far. */
    public List<String> proofs() {
        return List.copyOf(proofs);
    }

    List<String> remarks() {
        return List.copyOf(remarks);
    }

    List<String> excused() {
        return List.copyOf(excused);
    }

    List<String> failures() {
        return List.copyOf(failures);
    }

    boolean hasFaultBegun() {
        return faultBeganNanos != NOT_YET;
    }

    long faultBeganNanos() {
        return faultBeganNanos;
    }

    /** From when on gaps count. */
    long gapsFromNanos() {
        return gapsFromNanos == NOT_YET ? faultBeganNanos : gapsFromNanos;
    }

    /** To be called when the clients are about to be ended; the first time counts. */
    void loadEnds() {
        loadEndedNanos = Math.min(loadEndedNanos, observations.elapsedNanos());
    }

    /** Returns when the load ended, or the maximum if it has not. */
    long loadEndedNanos() {
        return loadEndedNanos;
    }

    boolean wasHealed() {
        return healedNanos != NOT_YET;
    }

    long healedNanos() {
        return healedNanos;
    }
}
