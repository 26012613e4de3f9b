package io.tidemark.scenarios.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.scenarios.run.TakeoverRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProtectionTest {

    @Test
    void aNewMasterNeedsItsOwnRecord() {
        assertThat(violations("b:1", "protected")).isEmpty();
        assertThat(violations("c:1", "protected")).containsExactly("no record of the takeover by c:1");
    }

    @Test
    void anUnprotectedOutcomeNeedsItsOwnCause() {
        assertThat(violations("b:1", "late")).containsExactly("unexpected outcome late");
        assertThat(violations("b:1", "late", Cause.NO_TIDEMARK_LEADER)).isEmpty();
        assertThat(violations("b:1", "kept", Cause.NO_TIDEMARK_LEADER)).containsExactly("unexpected outcome kept");
        assertThat(violations("b:1", "kept", Cause.LOST_TAIL)).isEmpty();
    }

    private static List<String> violations(String newMaster, String outcome, Cause... causes) {
        TakeoverRecord record = new TakeoverRecord("promotion", "a:1", "b:1", 7, outcome);
        return new Protection(Optional.of(newMaster), List.of(record), Duration.ZERO, Set.of(causes)).violations();
    }
}
