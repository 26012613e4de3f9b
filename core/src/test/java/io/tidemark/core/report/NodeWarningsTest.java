package io.tidemark.core.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NodeWarningsTest {

    @Test
    void recognizesTheWarningsOfEarlierReleases() {
        assertThat(NodeWarnings.isLogDiskFull(
                        List.of("the log's disk has less than logFreeBytesMin=16777216 bytes free")))
                .isTrue();
        assertThat(NodeWarnings.isLogStalled(List.of("a write to the log is stalled: check the disk of directory=/d")))
                .isTrue();
        assertThat(NodeWarnings.stalledFollowersIn(List.of("other", "followers [n2, [::1]:7912] are behind and have")))
                .containsExactly("n2", "[::1]:7912");
        assertThat("waiting: it has found no cluster. For a new cluster, run: tidemark cluster form --execute")
                .matches(NodeWarnings::isNoCluster);
    }

    @Test
    void aDiskThatIsFillingUpIsStillWritable() {
        assertThat(NodeWarnings.isLogWritable(List.of(NodeWarnings.logDiskFilling(20, 16, "/d"))))
                .isTrue();
        assertThat(NodeWarnings.isLogWritable(List.of(NodeWarnings.logDiskFull(16, "/d"))))
                .isFalse();
        assertThat(NodeWarnings.isLogWritable(List.of(NodeWarnings.logStalled("/d"))))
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
