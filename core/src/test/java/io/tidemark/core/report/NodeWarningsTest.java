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
}
