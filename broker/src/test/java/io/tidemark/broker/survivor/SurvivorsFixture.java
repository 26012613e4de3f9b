package io.tidemark.broker.survivor;

import io.tidemark.broker.sync.RecordedLog;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A slave whose queue ends at 400. Its master has served up to 500. */
abstract class SurvivorsFixture {
    static final GroupQueue POSITION = new GroupQueue("orders", "billing", 0);
    static final String SERVED = "served";

    final FakeHost host = new FakeHost();
    final List<String> history = new ArrayList<>();
    final RecordedLog log = new RecordedLog();
    final SavedMessages saved;
    final Survivors survivors;
    long nanos;

    SurvivorsFixture(boolean observes) {
        host.end = 400;
        saved = new SavedMessages(observes, () -> "b:1", (kind, text) -> history.add(kind + ": " + text), log);
        survivors = new Survivors(host, saved, () -> nanos);
    }

    /** Makes the broker master, and stores new messages up to an offset. */
    void promoteAndGrowTo(long end) {
        host.master = true;
        survivors.tick();
        host.end = end;
    }

    void pass(long durationNanos) {
        nanos += durationNanos;
        survivors.tick();
    }

    /** A connection, which returns each response as text. */
    final class Client extends ClientConnection {
        @Nullable
        String id;

        boolean open = true;

        Client(String host, @Nullable String id) {
            this(host, id, false);
        }

        Client(String host, @Nullable String id, boolean isSecondary) {
            super(host, isSecondary);
            this.id = id;
        }

        @Override
        protected boolean isOpen() {
            return open;
        }

        @Override
        public @Nullable String clientId(String group) {
            return id;
        }

        String push(long offset, long commit) {
            return pull(new Pull(offset, commit, false));
        }

        String litePull(long offset) {
            return pull(new Pull(offset, Pull.NO_COMMIT, false));
        }

        String manualPull(long offset) {
            return pull(new Pull(offset, Pull.NO_COMMIT, true));
        }

        String pullWithSubscription(long offset, long commit) {
            return pull(new Pull(offset, commit, true));
        }

        long commit(long offset) {
            return survivors.commit(this, POSITION, offset, false);
        }

        void query() {
            survivors.queried(this, POSITION);
        }

        void askForEnd() {
            survivors.lookUps(this).found(POSITION.topic, POSITION.queueId, SurvivorsFixture.this.host.end);
        }

        void prepareSeek() {
            survivors.lookUps(this).askedForStart(POSITION.topic, POSITION.queueId);
            askForEnd();
        }

        private String pull(Pull pull) {
            Correction correction = survivors.pull(this, POSITION, pull);
            if (correction == null) {
                return SERVED;
            }
            String response = switch (correction.action) {
                case SERVE -> SERVED;
                case WAIT -> "wait at " + correction.offset;
                case CONTINUE -> "continue at " + correction.offset;
                case RESTART -> "restart at " + correction.offset;
            };
            return correction.commit == pull.commit ? response : response + ", commit " + correction.commit;
        }
    }
}
