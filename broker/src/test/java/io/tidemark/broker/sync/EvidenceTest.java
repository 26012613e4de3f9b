package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.sync.decision.Decision;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.lineage.Version;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvidenceTest extends RulesFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            table         | relation | resets   | up to date | may lack a reset
            2:19          | OLDER    | INCLUDED | false      | true
            2:19 seen     | OLDER    | INCLUDED | false      | false
            2:19 same     | OLDER    | SAME     | false      | false
            2:19 slave    | EQUAL    | INCLUDED | false      | true
            2:20          | EQUAL    | INCLUDED | true       | true
            2:21          | EQUAL    | UNKNOWN  | true       | false
            2:22          | NEWER    | UNKNOWN  | true       | false
            2:22 replaced | REPLACED | UNKNOWN  | true       | false
            1:10          | EQUAL    | INCLUDED | false      | true
            1:30 sent     | DIVERGED | INCLUDED | false      | true
            3:30          | DIVERGED | UNKNOWN  | false      | false
            3:30 detached | NEWER    | UNKNOWN  | false      | false
            0:0 lost      | LOST     | UNKNOWN  | false      | true
            0:0 lost same | LOST     | SAME     | false      | false
            """)
    void relatesATableToTheLineage(
            String table, Decision.Table relation, Decision.Resets resets, boolean upToDate, boolean mayLackReset) {
        Evidence evidence = evidence(claim(Decision.Log.SAME), table);

        assertThat(evidence.table).isEqualTo(relation);
        assertThat(evidence.resets(ROW)).isEqualTo(resets);
        assertThat(evidence.isUpToDate()).isEqualTo(upToDate);
        assertThat(evidence.mayLackReset(ROW)).isEqualTo(mayLackReset);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            log end | table         | log   | decision | proven
            1000    | 5:19          | SAME  | LOAD     | 900
            900     | 5:20          | SAME  | HIGHER   | 900
            1000    | 5:21          | SAME  | HIGHER   | 900
            1000    | 5:22          | SAME  | KEEP     | 900
            1000    | 5:19 detached | SAME  | KEEP     | 900
            1000    | 0:0 lost      | SAME  | FILL     | 900
            899     | 5:19          | SHORT | KEEP     | 899
            0       | 5:19          | OTHER | KEEP     | 0
            """)
    void comparesLengthsAndMarksWithoutALineage(
            long end, String table, Decision.Log relation, Decision decision, long proven) {
        broker.end = end;
        Evidence evidence = evidence(claim(1, 20, ""), table);

        assertThat(evidence.log).isEqualTo(relation);
        assertThat(evidence.decision).isEqualTo(decision);
        assertThat(evidence.provenPosition).isEqualTo(proven);
        assertThat(evidence.isComplete()).isEqualTo(relation == Decision.Log.SAME);
    }

    @Test
    void localPopRecordsOutweighWhatASlaveHasSeen() {
        broker.hasLocalPopRecords = true;

        assertThat(evidence(claim(1, 20, ""), "5:19").decide(ROW, Decision.Seen.PROGRESS))
                .isEqualTo(Decision.KEEP);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            log   | table         | includes stored | ancestors
            SAME  | 1:10          | true            | 4:40 2:20 1:10 9:5
            SAME  | 1:30          | true            | 4:40 1:30 2:20 9:5
            SAME  | 0:0           | false           | 4:40
            SAME  | 2:19          | false           | 4:40 2:19 1:10 9:5
            SAME  | 1:30          | false           | 4:40 1:30 9:5
            SAME  | 2:19 replaced | true            | ''
            SHORT | 2:19          | true            | ''
            OTHER | 2:19          | true            | ''
            """)
    void aMergedTableDescendsOnlyFromWhatItIncludes(
            Decision.Log relation, String table, boolean includes, String ancestors) {
        List<Version> versions = evidence(claim(relation), table).ancestors(new Version(4, 40), includes);

        assertThat(versions.stream().map(RulesFixture::text).collect(Collectors.joining(" ")))
                .isEqualTo(ancestors);
    }

    @ParameterizedTest
    @CsvSource({"SAME, 0,", "SAME, 1000, 950", "SHORT, 1000, 500"})
    void anOffsetIsProvenUpToItsCheckpoint(Decision.Log relation, long dependency, @Nullable Long proven) {
        assertThat(evidence(claim(relation), "2:19").provenOffset(ROW, 0, 950, dependency))
                .isEqualTo(proven);
    }

    @Test
    void takingAnOffsetOfAnotherLogBreaksAnInvariant() {
        assertThatThrownBy(() -> evidence(claim(Decision.Log.OTHER), "2:19").provenOffset(ROW, 0, 1, 0))
                .hasMessageStartingWith("invariant 1 is broken");
    }
}
