package io.tidemark.core.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NodeWarningsTest {

    @Test
    void aDiskThatIsFillingUpIsNotFull() {
        assertThat(NodeWarnings.isLogDiskFull(List.of(NodeWarnings.logDiskFilling(20, 16, "/d"))))
                .isFalse();
    }

    @Test
    void aCodeDecidesWhateverTheWordsAre() {
        assertThat(NodeWarnings.isLogDiskFull(List.of("other words (code=log-full)")))
                .isTrue();
        assertThat(NodeWarnings.isLogStalled(List.of("other words (code=log-stalled)")))
                .isTrue();
        assertThat(NodeWarnings.stalledFollowersIn(List.of("other words (code=followers-stalled nodes=n2,[::1]:7912)")))
                .containsExactly("n2", "[::1]:7912");
    }

    @Test
    void todaysWarningsHaveTheirCodes() {
        assertThat(NodeWarnings.logDiskFull(16, "/d")).endsWith("(code=log-full)");
        assertThat(NodeWarnings.logStalled("/d")).endsWith("(code=log-stalled)");
        assertThat(NodeWarnings.stalledFollowers(List.of("n2", "n3"), 30))
                .endsWith("(code=followers-stalled nodes=n2,n3)");
        assertThat(SplitCluster.warning(List.of("n2"))).endsWith("(code=split)").matches(NodeWarnings::isSplit);
        assertThat(NodeWarnings.noCluster()).endsWith("(code=no-cluster)").matches(NodeWarnings::isNoCluster);
    }
}
