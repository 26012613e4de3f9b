package io.tidemark.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.scenarios.replicated.Replication;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlanTest {

    private static final List<FaultKind> ALL = List.of(FaultKind.values());

    @Test
    void theSeedDeterminesTheFaultsWhateverTheirNumber() {
        assertThat(new Plan(7, ALL, 30).faults())
                .isEqualTo(new Plan(7, ALL, 100).faults().subList(0, 30))
                .isNotEqualTo(new Plan(8, ALL, 30).faults());
    }

    @Test
    void eachRoundHasEveryKindOnceInAnOrderOfItsOwn() {
        List<FaultKind> kinds = new Plan(7, ALL, 2 * ALL.size())
                .faults().stream().map(Fault::kind).toList();
        List<FaultKind> first = kinds.subList(0, ALL.size());

        assertThat(first).containsExactlyInAnyOrderElementsOf(ALL);
        assertThat(kinds.subList(ALL.size(), kinds.size()))
                .containsExactlyInAnyOrderElementsOf(ALL)
                .isNotEqualTo(first);
    }

    @Test
    void pausesVaryButAreTooShortToExplainAStalledSlave() {
        List<Fault> faults = new Plan(7, List.of(FaultKind.PAUSE_SLAVE), 200).faults();

        assertThat(faults).allMatch(fault -> fault.length().toSeconds() < 8);
        assertThat(faults).extracting(Fault::quiet).contains(true, false);
        assertThat(faults)
                .extracting(fault -> fault.targetAmong(List.of(1, 2, 3)))
                .contains(1, 2, 3);
    }

    @Test
    void idlePeriodsHaveNoMessagesAndSomeOutlastASlavesCopyInterval() {
        assertThat(new Plan(7, List.of(FaultKind.IDLE), 50).faults())
                .allMatch(Fault::quiet)
                .anyMatch(fault -> fault.length().compareTo(Replication.MasterAndSlave.SYNC_INTERVAL) > 0);
    }
}
