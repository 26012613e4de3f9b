package io.tidemark.failover.broker;

import io.tidemark.failover.broker.BrokerClient.Result;
import io.tidemark.failover.history.broker.Action.Claim;
import io.tidemark.failover.history.broker.Action.Describe;
import io.tidemark.failover.history.broker.Action.Watch;
import io.tidemark.failover.history.broker.Action.Write;
import io.tidemark.failover.history.broker.BrokerOperation.Status;
import io.tidemark.failover.history.broker.Cell;
import io.tidemark.failover.history.broker.Row;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** A broker's only master, which keeps a {@link Mirror}. One thread may write while another thread watches. */
final class Owner {

    /** A node that has no report of a master delays each change of its positions, to wait for one. */
    private static final int WRITES_PER_REPORT = 10;

    private final BrokerRecorder recorder;
    private final Mirror mirror;
    private final AtomicInteger relists = new AtomicInteger();

    private Owner(BrokerRecorder recorder, long token) {
        this.recorder = recorder;
        this.mirror = new Mirror(token);
    }

    /** Claims a broker that has no claim and no positions. */
    static Owner claim(BrokerClient client, BrokerRecorder recorder) {
        Claim claim = new Claim(0, 1, recorder.uniqueNumber());
        Describe own = BrokerClient.patiently("the claim of " + recorder.broker(), () -> {
            client.claim(claim);
            return client.describe().filter(now -> now.session() == claim.session());
        });
        return new Owner(recorder, own.token());
    }

    /** Writes these positions and those of earlier failed writes; returns whether the write was acknowledged. */
    boolean write(BrokerClient client, List<Cell> cells) {
        Write write = mirror.move(cells, recorder.uniqueNumber());
        if (write.sequence() % WRITES_PER_REPORT == 0) {
            client.report(write);
        }
        Status status = client.write(write);
        if (status == Status.FENCED) {
            throw new IllegalStateException(
                    "the only claimant of %s was fenced: %s".formatted(recorder.broker(), write));
        }
        if (status == Status.OK) {
            mirror.acknowledged();
        }
        return status == Status.OK;
    }

    /** Watches once and updates the mirror; returns whether the watch succeeded and had no changes. */
    boolean watch(BrokerClient client, long waitMillis) {
        Optional<Result<Watch>> result = client.watch(mirror.seen(), waitMillis);
        if (result.isEmpty()) {
            return false;
        }
        Watch watch = result.get().value();
        if (watch.relist()) {
            Optional<List<Row>> listed = client.list();
            if (listed.isPresent()) {
                mirror.reload(listed.get(), result.get().revision());
                relists.incrementAndGet();
            }
            return false;
        }
        mirror.apply(watch.rows(), result.get().revision());
        return watch.rows().isEmpty();
    }

    /** Returns how often the mirror was reloaded because a watch asked for it. */
    int relists() {
        return relists.get();
    }

    Map<Cell, Long> offsets() {
        return mirror.offsets();
    }
}
