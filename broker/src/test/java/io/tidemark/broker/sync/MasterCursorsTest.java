package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.lineage.DelayOffsets;
import io.tidemark.broker.sync.lineage.Lineage;
import io.tidemark.broker.sync.master.MasterTerm;
import io.tidemark.broker.sync.port.Cursor;
import io.tidemark.broker.sync.port.OwnService;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.term.Context;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MasterCursorsTest extends TermFixture {
    private static final Cursor STORED = new Cursor(50, 40);

    private static final class Service implements OwnService {
        Cursor cursor;

        Service(FakeBroker broker, Cursor cursor) {
            this.cursor = cursor;
            broker.services.add(this);
        }

        @Override
        public String name() {
            return "half";
        }

        @Override
        public Cursor cursor() {
            return cursor;
        }

        @Override
        public Cursor resumeAt(Cursor stored, long checkpoint) {
            return stored;
        }

        @Override
        public void advance(Cursor taken) {
            cursor = taken;
        }
    }

    /** Returns the store of a master that has published {@link #STORED}, as after a crash. */
    private FakeBroker crashed() {
        FakeBroker broker = new FakeBroker();
        broker.commit(ROW, 0, 100);
        new Service(broker, STORED);
        start(broker).run(1);
        return broker.saved();
    }

    private Map<String, Cursor> published() throws IOException {
        return Lineage.parse(tidemark.connect().describeClaim().lineage).cursors.byName;
    }

    @Test
    void aTakenCursorIsPassedOnUntilTheServiceReachesIt() throws IOException {
        FakeBroker broker = crashed();
        Service service = new Service(broker, new Cursor(60, 30));

        Running master = start(broker);
        assertThat(published()).containsEntry("half", STORED);

        service.cursor = new Cursor(60, 45);
        master.run(1);
        assertThat(published()).containsEntry("half", service.cursor);

        // An operator resets the broker's own group.
        service.cursor = new Cursor(5, 5);
        master.run(1);
        assertThat(published()).containsEntry("half", service.cursor);
    }

    @Test
    void anActingMasterPublishesOnlyWhatItTook() throws IOException {
        FakeBroker broker = crashed();
        broker.role = Role.ACTING_MASTER;
        new Service(broker, new Cursor(90, 90));

        assertThat(start(broker).run(4).term.status.token).isPositive();

        assertThat(published()).containsEntry("half", STORED);
    }

    @Test
    void aServiceThatBeganBeforeTheRoleWasKnownIsReportedAsLate() {
        FakeBroker broker = crashed();
        new Service(broker, new Cursor(5, 5));
        Context context = contextOf(broker);
        context.delivery.release(DelayOffsets.NONE);

        new Running(broker, context, null).run(1);

        assertThat(tidemark.notices).containsExactly("late-load");
    }

    @Test
    void aRenamedClusterTakesNoCursor() {
        FakeBroker broker = crashed();
        broker.cluster = "west";
        new Service(broker, Cursor.START);

        Running master = start(broker);

        assertThat(master.term.status.token).isPositive();
        assertThat(((MasterTerm) master.term).taken().cursors.byName).isEmpty();
    }

    @Test
    void noCursorIsPublishedAfterAFailedWrite() throws IOException {
        FakeBroker broker = crashed();
        Service service = new Service(broker, STORED);
        Running master = start(broker).run(1);

        broker.hasFailedWrites = true;
        service.cursor = new Cursor(60, 45);
        master.run(5);
        assertThat(tidemark.notices).isEmpty();
        master.run(120);

        assertThat(published()).containsEntry("half", STORED);
        assertThat(tidemark.notices).containsExactly("failed-writes");
    }
}
