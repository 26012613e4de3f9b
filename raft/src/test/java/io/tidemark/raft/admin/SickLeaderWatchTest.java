package io.tidemark.raft.admin;

import static io.tidemark.raft.admin.SickLeaderWatch.BACKLOG_WRITES;
import static io.tidemark.raft.admin.SickLeaderWatch.FULL_DISK_CHECKS;
import static io.tidemark.raft.admin.SickLeaderWatch.REJECTION_CHECKS;
import static io.tidemark.raft.admin.SickLeaderWatch.RETRY_CHECKS;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.write.TableCapacity;
import io.tidemark.raft.write.TableCapacity.Limit;
import io.tidemark.table.OffsetTable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SickLeaderWatchTest {

    private static final PeerId SELF = new PeerId("127.0.0.1", 1);

    private final OffsetTable table = new OffsetTable();
    private final TableCapacity capacity = new TableCapacity(table, 3, 2, 1L << 40);
    private final List<List<Sickness>> searches = new ArrayList<>();
    private boolean diskFull;
    private boolean backlog;
    private long write;
    private boolean unreachable;
    private long pausedMillis;
    private boolean leads = true;

    private final SickLeaderWatch watch = new SickLeaderWatch(
            SELF,
            new SickLeaderWatch.Symptoms(
                    () -> leads, () -> diskFull, () -> backlog, () -> write, () -> unreachable, () -> pausedMillis),
            capacity,
            sicknesses -> leads && searches.add(sicknesses));

    @Test
    void aFullDiskMustLastAndThenCausesOneSearchPerSecond() {
        check(10);
        diskFull = true;
        check(FULL_DISK_CHECKS - 1);
        assertThat(searches).isEmpty();

        check(RETRY_CHECKS);
        assertThat(searches).hasSize(1);
        check(1);
        assertThat(searches).hasSize(2);
    }

    @Test
    void aSickNodeThatWinsSearchesAtTheNextCheck() {
        diskFull = true;
        leads = false;
        check(FULL_DISK_CHECKS + 1);
        leads = true;

        check(1);

        assertThat(searches).containsExactly(List.of(new Sickness.FullDisk()));
    }

    @Test
    void aFullTableCountsOnlyForAWhileAfterARejection() {
        table.apply(1, 1, 0, editor -> editor.put("orders@billing", 0, 1));
        capacity.requested(0);
        check(10);
        assertThat(searches).isEmpty();

        capacity.requested(1);
        check(3 * REJECTION_CHECKS);

        assertThat(searches)
                .hasSize(REJECTION_CHECKS / RETRY_CHECKS)
                .containsOnly(List.of(new Sickness.FullTable(capacity, Limit.POSITIONS)));
    }

    @Test
    void aWriteThatAFollowerRejectedDoesNotCountWhenItLeads() {
        leads = false;
        capacity.requested(2);
        check(1);
        leads = true;

        check(10);

        assertThat(searches).isEmpty();
    }

    @Test
    void aBacklogMustOutlastSeveralWrites() {
        backlog = true;
        for (int i = 1; i < BACKLOG_WRITES; i++) {
            write++;
            check(10);
        }
        assertThat(searches).isEmpty();

        write++;
        check(1);

        assertThat(searches).containsExactly(List.of(new Sickness.SlowLog()));
    }

    @Test
    void oneSicknessHidesNoOther() {
        unreachable = true;
        pausedMillis = PauseMeter.SICK_MILLIS_MIN;

        check(1);

        assertThat(searches).containsExactly(List.of(new Sickness.Unreachable(SELF), new Sickness.Pausing()));
    }

    private void check(int times) {
        for (int i = 0; i < times; i++) {
            watch.check();
        }
    }
}
