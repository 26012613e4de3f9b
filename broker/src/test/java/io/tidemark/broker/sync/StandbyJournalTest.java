package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.journal.StandbyJournal;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.slave.SlaveTerm;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.Standby;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A slave whose table has the offset 100 records its standby states, and is restarted. */
class StandbyJournalTest extends TermFixture {
    private final Running master = attachedMaster();
    private final Running slave = start(inRole(master.broker.replica(), Role.SLAVE));
    private final StandbyJournal journal = slave.journal;
    private final MemoryJournal file = slave.broker.standbyFile;

    private static FakeBroker inRole(FakeBroker broker, Role role) {
        broker.role = role;
        return broker;
    }

    private Standby standby() {
        return ((SlaveTerm) slave.term).standby();
    }

    private void runBoth() {
        master.run(1);
        slave.run(1);
    }

    /** Publishes an offset that depends on ten more messages, which the slave gets. */
    private void publish(long offset) {
        slave.broker.end = master.broker.end + 10;
        master.broker.end = slave.broker.end;
        master.broker.commit(ROW, 0, offset);
        runBoth();
    }

    /** Returns the slave's store as a crash leaves it. */
    private FakeBroker crashed() {
        FakeBroker broker = slave.broker.saved();
        broker.end = slave.broker.end;
        broker.standbyFile.set(file.read());
        return broker;
    }

    private Running restart(FakeBroker broker, Role role) {
        Context context = contextOf(inRole(broker, role));
        return new Running(
                        broker,
                        context,
                        new StandbyJournal(context.store, context.environment, context.logger).restore())
                .run(1);
    }

    private long promotedAlone(FakeBroker broker) {
        tidemark.down = true;
        return restart(broker, Role.master(2)).query();
    }

    @ParameterizedTest
    @CsvSource({"1009, 100", "1010, 500", "1029, 600", "1030, 700"})
    void theNewestStateThatTheLogProvesIsUsed(long logEnd, long offset) {
        publish(500);
        publish(600);
        publish(700);
        FakeBroker broker = crashed();
        broker.end = logEnd;

        assertThat(promotedAlone(broker)).isEqualTo(offset);
    }

    @Test
    void aTruncatedOrCorruptFileGivesAnEarlierStateOrNone() {
        publish(500);
        publish(600);
        byte[] bytes = file.read();
        Set<Long> offsets = new TreeSet<>();
        for (int at = 0; at < bytes.length; at++) {
            byte[] flipped = bytes.clone();
            flipped[at] ^= (byte) (1 << at % Byte.SIZE);
            for (byte[] content : new byte[][] {flipped, Arrays.copyOf(bytes, at)}) {
                FakeBroker broker = crashed();
                broker.standbyFile.set(content);
                offsets.add(promotedAlone(broker));
            }
        }

        assertThat(offsets).containsExactly(100L, 500L);
    }

    @Test
    void aRecordDoesNotCountWithoutTheOneBefore() {
        publish(500);
        int first = file.read().length;
        publish(600);
        FakeBroker broker = crashed();
        broker.standbyFile.set(Arrays.copyOfRange(file.read(), first, file.read().length));

        assertThat(promotedAlone(broker)).isEqualTo(100);
    }

    @Test
    void theFileOfAnotherLogIsIgnored() {
        publish(500);
        FakeBroker broker = crashed();
        broker.divergesAfter = 0;

        assertThat(promotedAlone(broker)).isEqualTo(100);
    }

    @Test
    void anEditedOffsetFileWins() {
        publish(500);
        FakeBroker broker = crashed();
        broker.fileDigest = 2;
        broker.commit(ROW, 0, 20);

        assertThat(promotedAlone(broker)).isEqualTo(20);
    }

    @Test
    void aLostTableIsNotFilledFromTheFile() {
        publish(500);
        FakeBroker broker = crashed();
        broker.table.clear();

        assertThat(promotedAlone(broker)).isEqualTo(-1);
    }

    @Test
    void anOldFileDoesNotUndoAResetThatTheSlaveHasCopied() {
        publish(500);
        byte[] old = file.read();
        publish(10);
        slave.broker.copy(master.broker.saved().table);
        runBoth();
        runBoth();
        file.set(old);

        assertThat(promotedAlone(crashed())).isEqualTo(10);
    }

    @Test
    void anOldFileDoesNotUndoAResetFromATermAsMaster() {
        publish(500);
        Running promoted = restart(crashed(), Role.master(2));
        promoted.broker.commit(ROW, 0, 10);
        FakeBroker again = promoted.run(2).broker.saved();
        again.end = promoted.broker.end;
        again.standbyFile.set(file.read());

        assertThat(promotedAlone(again)).isEqualTo(10);
    }

    @Test
    void aLaterResetInTidemarkWins() {
        publish(500);
        FakeBroker broker = crashed();
        publish(10);
        broker.end = master.broker.end;

        assertThat(restart(broker, Role.master(2)).query()).isEqualTo(10);
    }

    @Test
    void aRecordedDeleteIsKept() {
        publish(500);
        master.broker.remove(ROW);
        runBoth();
        runBoth();
        FakeBroker broker = crashed();
        promotedAlone(broker);

        assertThat(broker.table).doesNotContainKey(ROW);
    }

    @Test
    void aBrokerThatRestartsAsSlaveKeepsItsState() {
        publish(500);
        tidemark.down = true;

        assertThat(restart(crashed(), Role.SLAVE).promote(2).query()).isEqualTo(500);
    }

    @Test
    void whatHappenedWhileTheSlaveWasDownIsNotWitnessed() {
        publish(500);
        FakeBroker broker = crashed();
        publish(600);
        broker.end = master.broker.end;
        Standby restarted = ((SlaveTerm) restart(broker, Role.SLAVE).term).standby();

        assertThat(restarted.hasFollowed()).isTrue();
        assertThat(restarted.witness.sawMaster()).isFalse();
    }

    @Test
    void idlePositionsAreWrittenOnce() {
        for (int position = 0; position < 100_000; position++) {
            master.broker.commit("idle@group-" + position / 4, position % 4, 1);
        }
        runBoth();
        pass(5_000);
        runBoth();
        long whole = file.writtenBytes;
        for (int offset = 500; offset < 510; offset++) {
            publish(offset);
        }

        assertThat(Objects.requireNonNull(standby().state()).rows).hasSize(25_001);
        assertThat(file.writtenBytes - whole).isBetween(1L, 10_000L);
        assertThat(promotedAlone(crashed())).isEqualTo(509);
    }

    @Test
    void manyChangesAreCombinedAndTheFileStaysBounded() {
        for (int second = 0; second < 40; second++) {
            for (int row = 0; row < 100; row++) {
                master.broker.commit("t".repeat(120) + "@" + "g".repeat(120) + row, 0, second);
                for (int queueId = 1; queueId < 80; queueId++) {
                    master.broker.commit("t".repeat(120) + "@" + "g".repeat(120) + row, queueId, 1);
                }
            }
            master.run(1);
            ((SlaveTerm) slave.term).follow();
            journal.recordIfDue(standby());
        }

        assertThat(file.writtenBytes).isBetween(1_300_000L, 40 * 64_000L + 140_000);
        assertThat(file.read().length).isLessThan(1_300_000);
    }

    @Test
    void aFailedWriteIsReportedOnceAndRepaired() {
        publish(500);
        file.full = true;
        for (int offset = 600; offset < 610; offset++) {
            publish(offset);
        }
        file.full = false;
        journal.record(standby());

        assertThat(log.errors).hasSize(1);
        log.errors.clear();
        assertThat(promotedAlone(crashed())).isEqualTo(609);
    }
}
