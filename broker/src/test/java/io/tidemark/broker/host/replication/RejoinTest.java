package io.tidemark.broker.host.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Role;
import org.junit.jupiter.api.Test;

class RejoinTest {
    private boolean knowsMaster;
    private int registrations;
    private long nanos;
    private final Rejoin rejoin = new Rejoin(() -> knowsMaster, () -> registrations++);

    private void run(Role role, int seconds) {
        for (int poll = 0; poll < 100 * seconds; poll++) {
            nanos += 10_000_000;
            rejoin.follow(role, nanos);
        }
    }

    @Test
    void aDeposedMasterRegistersEachSecondUntilItKnowsItsSuccessor() {
        run(Role.master(1), 5);
        run(Role.SLAVE, 2);
        knowsMaster = true;
        run(Role.SLAVE, 60);

        assertThat(registrations).isEqualTo(2);
    }

    @Test
    void onlyTheFirstSecondsAfterADemotionHaveRegistrations() {
        run(Role.SLAVE, 60);
        run(Role.master(1), 1);
        run(Role.SLAVE, 60);

        assertThat(registrations).isEqualTo(10);
    }
}
