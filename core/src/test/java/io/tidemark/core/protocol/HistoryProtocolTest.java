package io.tidemark.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class HistoryProtocolTest {

    @Test
    void headersSurviveARoundTrip() {
        AuthorHeader author = new AuthorHeader("😀".repeat(256), 7, true, 9);
        HistoryRequestHeader history = new HistoryRequestHeader("g", "t", true, 1, 2, "c", 3, 4, "", "", "", false);
        AsOfRequestHeader asOf = new AsOfRequestHeader("g", AsOfRequestHeader.UNSET, 0, "c", "t");
        WatchGroupRequestHeader watch = new WatchGroupRequestHeader("g", WatchGroupRequestHeader.START, 5);
        FenceHeader fence = new FenceHeader("g", "q 0", 1, 2);
        ClaimGroupRequestHeader claim = new ClaimGroupRequestHeader("g", "", 0, "me", 3);
        GroupClaimResponseHeader claimed = new GroupClaimResponseHeader(5, 4, "me", 3, 0);

        assertThat(AuthorHeader.from(author.addTo(ExtFields.EMPTY))).isEqualTo(author);
        assertThat(AuthorHeader.NONE.addTo(ExtFields.of("a", "b"))).isEqualTo(ExtFields.of("a", "b"));
        assertThat(HistoryRequestHeader.from(history.toFields())).isEqualTo(history);
        assertThat(AsOfRequestHeader.from(asOf.toFields())).isEqualTo(asOf);
        assertThat(WatchGroupRequestHeader.from(watch.toFields())).isEqualTo(watch);
        assertThat(FenceHeader.from(fence.toFields())).isEqualTo(fence);
        assertThat(ClaimGroupRequestHeader.from(claim.toFields())).isEqualTo(claim);
        assertThat(GroupClaimResponseHeader.from(claimed.toFields())).isEqualTo(claimed);
    }

    @Test
    void anIncompleteFenceIsNotTakenForNoFence() {
        assertThat(FenceHeader.from(ExtFields.EMPTY)).isNull();
        assertThatThrownBy(() -> FenceHeader.from(ExtFields.of("consumerGroup", "g")))
                .hasMessage("token is missing");
    }

    @Test
    void aReasonMustBeValidUnicode() {
        assertThatThrownBy(() -> new AuthorHeader(String.valueOf((char) 0xD83D), 0, false, 0))
                .hasMessageContaining("surrogates");
    }

    @Test
    void conditionsFollowTheOffsets() {
        CommitOffsetsBody commits = CommitOffsetsBody.builder()
                .add("", "T", "G", 0, 5)
                .add("", "T", "G", 1, 6)
                .build();
        byte[] bytes = ConditionalCommitBody.of(commits, new long[] {ConditionalCommitBody.FORWARD, 4})
                .encode();

        assertThat(HexFormat.of().formatHex(bytes)).isEqualTo(HexFormat.of().formatHex(commits.encode()) + "0107");
        assertThat(ConditionalCommitBody.decode(bytes).condition(0)).isEqualTo(ConditionalCommitBody.FORWARD);
        assertThat(ConditionalCommitBody.decode(bytes).commits().offset(1)).isEqualTo(6);
        assertThatThrownBy(() -> ConditionalCommitBody.decode(commits.encode()))
                .isInstanceOf(InvalidFieldException.class);
    }

    @Test
    void theLargestExpectedOffsetSurvives() {
        CommitOffsetsBody commits =
                CommitOffsetsBody.builder().add("", "T", "G", 0, 5).build();
        byte[] bytes =
                ConditionalCommitBody.of(commits, new long[] {Long.MAX_VALUE}).encode();

        assertThat(ConditionalCommitBody.decode(bytes).condition(0)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void movedTimesAreVersionTwoAndUnknownInVersionOne() {
        byte[] timed =
                QueryOffsetsResponseBody.of(new long[] {5}, new long[] {9}).encode();

        assertThat(timed).containsExactly(2, 1, 6, 9);
        assertThat(QueryOffsetsResponseBody.decode(timed).movedSeconds(0)).isEqualTo(9);
        assertThat(QueryOffsetsResponseBody.decode(new byte[] {1, 1, 6}).movedSeconds(0))
                .isZero();
    }
}
