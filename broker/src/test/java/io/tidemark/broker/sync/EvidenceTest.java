package io.tidemark.broker.sync;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.decision.Comparison;
import io.tidemark.broker.sync.decision.Decision;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.Fact;
import io.tidemark.broker.sync.decision.Witness;
import io.tidemark.broker.sync.lineage.Version;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvidenceTest extends RulesFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            table         | relation | facts
            2:19          | OLDER    | USABLE ANCESTOR LACKS_REVISION RESETS_INCLUDED
            2:19 seen     | OLDER    | USABLE ANCESTOR RESETS_INCLUDED
            2:19 same     | OLDER    | USABLE ANCESTOR LACKS_REVISION SAME_STAMP RESETS_INCLUDED
            2:19 slave    | EQUAL    | USABLE LACKS_REVISION RESETS_INCLUDED
            2:20          | EQUAL    | USABLE UP_TO_DATE LACKS_REVISION RESETS_INCLUDED
            2:21          | EQUAL    | USABLE UP_TO_DATE LACKS_REVISION
            2:22          | NEWER    | USABLE UP_TO_DATE LACKS_REVISION
            2:22 replaced | REPLACED | UP_TO_DATE LACKS_REVISION
            1:10          | EQUAL    | USABLE LACKS_REVISION RESETS_INCLUDED
            1:30 sent     | DIVERGED | USABLE LACKS_REVISION RESETS_INCLUDED
            3:30          | DIVERGED | USABLE LACKS_REVISION
            3:30 detached | NEWER    | USABLE LACKS_REVISION
            0:0 lost      | LOST     | USABLE BLANK LACKS_REVISION
            0:0 lost same | LOST     | USABLE BLANK LACKS_REVISION SAME_STAMP RESETS_INCLUDED
            """)
    void relatesATableToTheLineage(String table, Evidence.Table relation, String facts) {
        Evidence evidence = evidence(claim(Evidence.Log.SAME), table);

        assertThat(evidence.table).isEqualTo(relation);
        assertThat(Stream.of(Fact.values()).filter(evidence.facts(ROW)::has).map(Fact::name))
                .containsExactlyInAnyOrder(("SAME_LOG MERGED " + facts).split(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            log       | table         | accepts
            SAME      | 2:22          | true
            SHORT     | 1:30 sent     | true
            SAME      | 3:30 same     | true
            SAME      | 3:30 seen     | false
            SAME      | 3:30          | true
            SAME      | 3:20          | true
            SAME      | 1:30          | true
            SAME      | 0:0           | false
            OTHER     | 2:19          | false
            SAME      | 2:19 replaced | false
            UNCLAIMED | 2:19 replaced | true
            """)
    void acceptsTheResetsThatAreMeantForItsLogAndTable(Evidence.Log relation, String table, boolean accepts) {
        assertThat(evidence(claim(relation), table).acceptsChanges(ROW)).isEqualTo(accepts);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            log end | table    | log
            1000    | 5:19     | UNKNOWN
            900     | 5:20     | UNKNOWN
            1000    | 0:0 lost | UNKNOWN
            899     | 5:19     | UNKNOWN
            0       | 5:19     | OTHER
            """)
    void takesNothingWithoutALineage(long end, String table, Evidence.Log relation) {
        broker.end = end;
        Evidence evidence = evidence(claim(1, 20, ""), table);

        assertThat(evidence.log).isEqualTo(relation);
        boolean takesHigher = Decision.of(new Comparison(evidence, new Witness()).facts(ROW, 0, 1L, 2L, false))
                .isTaken();
        assertThat(List.of(
                        evidence.onLower().isTaken(),
                        takesHigher,
                        evidence.onMissing().isTaken()))
                .containsOnly(false);
    }

    @Test
    void localPopRecordsOutweighWhatASlaveHasSeen() {
        String lineage = claim(Evidence.Log.SAME).lineage.replace("pop=0", "pop=1");
        Evidence evidence = evidence(claim(1, 20, lineage), "2:19");
        Witness witness = new Witness();
        witness.follow(evidence.lineage);
        witness.changed(null, row(ROW, 2, false), false);

        assertThat(Decision.of(new Comparison(evidence, witness).facts(ROW, 0, 1L, 2L, false))
                        .isTaken())
                .isFalse();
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
            Evidence.Log relation, String table, boolean includes, String ancestors) {
        List<Version> versions = evidence(claim(relation), table).ancestors(new Version(4, 40), includes);

        assertThat(versions.stream().map(RulesFixture::text).collect(Collectors.joining(" ")))
                .isEqualTo(ancestors);
    }

    @ParameterizedTest
    @CsvSource({"SAME, 0,", "SAME, 1000, 950", "SHORT, 1000,", "OTHER, 1000,"})
    void anOffsetIsProvenUpToItsCheckpoint(Evidence.Log relation, long dependency, @Nullable Long proven) {
        assertThat(evidence(claim(relation), "2:19").provenOffset(ROW, 0, 950, dependency))
                .isEqualTo(proven);
    }
}
