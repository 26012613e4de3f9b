package io.tidemark.broker.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.Role;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ControllerRoleTest {
    private record State(long learnedEpoch, long storeEpoch, boolean slave) {}

    /** The steps of RocketMQ's ReplicasManager for a broker that is the master in the epochs 1, 3 and 4. */
    private static final List<State> STEPS = List.of(
            new State(0, 0, false),
            new State(1, 0, false),
            new State(1, 1, false),
            new State(2, 1, false),
            new State(2, 1, true),
            new State(2, 2, true),
            new State(3, 2, true),
            new State(3, 3, true),
            new State(3, 3, false),
            new State(4, 3, false),
            new State(4, 4, false));

    @Test
    void reportsExactlyItsOwnEpochsHoweverItsReadsInterleave() {
        Set<Role> reported = new HashSet<>();
        for (int first = 0; first < STEPS.size(); first++) {
            for (int second = first; second < STEPS.size(); second++) {
                for (int third = second; third < STEPS.size(); third++) {
                    reported.add(role(STEPS.get(first), STEPS.get(second), STEPS.get(third)));
                }
            }
        }

        assertThat(reported).containsOnly(Role.STARTING, Role.master(1), Role.master(3), Role.master(4));
    }

    private static Role role(State... atEachRead) {
        Iterator<State> states = List.of(atEachRead).iterator();
        return RocketMqBroker.controllerRole(
                () -> states.next().learnedEpoch(),
                () -> states.next().storeEpoch(),
                () -> states.next().slave());
    }
}
