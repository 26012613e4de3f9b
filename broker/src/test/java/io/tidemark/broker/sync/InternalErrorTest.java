package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/** A master retries after an internal error. If the error persists, each retry must not move consumers back again. */
class InternalErrorTest extends TermFixture {
    private final Error missingClass = new NoClassDefFoundError("the jar was overwritten");
    private final Running first = attachedMaster();

    @Test
    void aResetThatFailsWhileAttachedIsNotAppliedAgain() {
        first.broker.resetFailure = missingClass;
        tidemark.reset(ROW, 0, 10);
        assertThatThrownBy(first::receiveChanges).isSameAs(missingClass);

        assertConsumerKeepsItsProgress(first);
    }

    @Test
    void aResetThatFailsInTheMergeIsNotAppliedAgain() {
        FakeBroker restarted = first.broker.saved();
        restarted.resetFailure = missingClass;
        tidemark.reset(ROW, 0, 10);
        Running second = new Running(restarted);
        assertThatThrownBy(() -> second.run(1)).isSameAs(missingClass);

        assertConsumerKeepsItsProgress(second);
    }

    private void assertConsumerKeepsItsProgress(Running master) {
        assertThat(master.query()).isEqualTo(10);
        master.broker.pendingResets.clear();
        master.broker.commit(ROW, 0, 50);

        master.run(2);

        assertThat(master.query()).isEqualTo(50);
        assertThat(tidemark.offset(ROW, 0)).isEqualTo(50);
        assertThat(tidemark.notices).contains("dropped-changes");
    }
}
