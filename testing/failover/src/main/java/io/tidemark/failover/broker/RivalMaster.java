package io.tidemark.failover.broker;

import io.tidemark.failover.history.broker.Action;
import io.tidemark.failover.history.broker.Action.Claim;
import io.tidemark.failover.history.broker.Action.Describe;
import io.tidemark.failover.history.broker.Action.Write;
import io.tidemark.failover.history.broker.BrokerOperation.Status;
import io.tidemark.failover.history.broker.Cell;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * One of several processes that want to be a broker's master. It keeps writing after it was deposed, and sends late
 * copies of its own and its rivals' requests. One thread owns it.
 */
final class RivalMaster {

    private static final int ROWS = 4;
    private static final int QUEUES = 8;
    private static final int CELLS_MAX = 4;

    private static final int CLAIM_ONE_IN = 12;
    private static final int LATE_COPY_ONE_IN = 5;
    private static final int LIST_ONE_IN = 4;
    private static final int DELAY_ONE_IN = 8;

    private final BrokerClient client;
    private final BrokerRecorder recorder;
    private final LateRequests late;
    private final boolean epochs;
    private final Random random;

    private long token;
    private long sequence;

    RivalMaster(BrokerClient client, BrokerRecorder recorder, LateRequests late, boolean epochs, Random random) {
        this.client = client;
        this.recorder = recorder;
        this.late = late;
        this.epochs = epochs;
        this.random = random;
    }

    void step() {
        if (token == 0 || oneIn(CLAIM_ONE_IN)) {
            client.describe().ifPresent(this::claim);
        } else if (oneIn(LATE_COPY_ONE_IN)) {
            late.any(random).ifPresent(this::resend);
        } else {
            write();
        }
        if (oneIn(LIST_ONE_IN)) {
            client.list();
        }
    }

    private void claim(Describe current) {
        if (token != 0 && current.token() == token) {
            return;
        }
        // A lower epoch must be fenced; an equal or higher one must not.
        long epoch = epochs ? Math.max(1, current.epoch() + random.nextInt(-1, 3)) : 0;
        Claim claim = new Claim(current.token(), epoch, recorder.uniqueNumber());
        late.add(claim);
        if (oneIn(DELAY_ONE_IN)) {
            return;
        }
        if (client.claim(claim) == Status.UNKNOWN) {
            client.claim(claim);
        }
        client.describe().filter(now -> now.session() == claim.session()).ifPresent(own -> {
            token = own.token();
            sequence = 0;
        });
    }

    private void write() {
        sequence += random.nextInt(1, 3);
        List<Cell> cells = Stream.generate(
                        () -> new Cell("orders@group-" + random.nextInt(ROWS), random.nextInt(QUEUES)))
                .limit(random.nextInt(CELLS_MAX + 1))
                .distinct()
                .toList();
        Write write = new Write(token, sequence, 0, recorder.uniqueNumber(), cells);
        late.add(write);
        if (!oneIn(DELAY_ONE_IN)) {
            client.write(write);
        }
    }

    private void resend(Action request) {
        if (request instanceof Write write) {
            client.write(write);
        } else {
            client.claim((Claim) request);
        }
    }

    private boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }
}
