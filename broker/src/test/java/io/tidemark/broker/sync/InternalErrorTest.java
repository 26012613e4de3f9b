package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.sync.port.Mode;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A master retries after an internal error. If the error persists, each retry must not move consumers back again. */
class InternalErrorTest extends TermFixture {
    private final Error missingClass = new NoClassDefFoundError("the jar was overwritten");
    private final Running first = attachedMaster();

    @Test
    void aResetThatAnErrorFollowsWhileAttachedIsNotAppliedAgain() {
        first.broker.resetFailure = missingClass;
        tidemark.reset(ROW, 0, 10);
        assertThatThrownBy(first::receiveChanges).isSameAs(missingClass);

        assertConsumerKeepsItsProgress(first);
    }

    @Test
    void aResetThatAnErrorFollowsInTheMergeIsNotAppliedAgain() {
        FakeBroker restarted = first.broker.saved();
        tidemark.reset(ROW, 0, 10);

        assertConsumerKeepsItsProgress(failToAttach(restarted));
    }

    @Test
    void aResetThatAnErrorFollowsAfterAnOverflowIsNotAppliedAgain() {
        FakeBroker restarted = first.broker.saved();
        tidemark.reset(ROW, 0, 10);
        tidemark.overflow();

        assertConsumerKeepsItsProgress(failToAttach(restarted));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResetThatAnErrorFollowsAtTheFirstAttachIsNotAppliedAgain(boolean afterTheClaim) throws IOException {
        tidemark.forget();
        FakeBroker broker = new FakeBroker();
        if (afterTheClaim) {
            tidemark.connect().claim(0, 0, broker.address, 1, false);
        }
        tidemark.reset(ROW, 0, 10);

        assertConsumerKeepsItsProgress(failToAttach(broker));
    }

    @Test
    void anObserverThatCannotReadAQueueDropsItsResetAndGoesOn() {
        FakeBroker observer = first.broker.saved();
        observer.mode = Mode.OBSERVE;
        observer.queueFailure = missingClass;
        tidemark.reset(ROW, 0, 10);

        start(observer).run(2);

        assertThat(tidemark.offset(ROW, 0)).isEqualTo(100);
        assertThat(tidemark.notices).contains("dropped-changes").doesNotContain("failed-changes");
        assertThat(log.errors).isNotEmpty();
        log.errors.clear();
    }

    private Running failToAttach(FakeBroker broker) {
        broker.resetFailure = missingClass;
        Running master = new Running(broker);
        assertThatThrownBy(() -> master.run(1)).isSameAs(missingClass);
        return master;
    }

    private void assertConsumerKeepsItsProgress(Running master) {
        assertThat(master.query()).isEqualTo(10);
        master.broker.consumers.assigned.clear();
        master.broker.commit(ROW, 0, 50);

        master.run(2);

        assertThat(master.query()).isEqualTo(50);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(50);
        assertThat(tidemark.notices).doesNotContain("dropped-changes", "failed-changes");
        assertThat(log.errors).isNotEmpty();
        log.errors.clear();
    }
}
