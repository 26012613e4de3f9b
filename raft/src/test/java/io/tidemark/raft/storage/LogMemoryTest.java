package io.tidemark.raft.storage;

import static io.tidemark.raft.storage.LogFixture.entries;
import static io.tidemark.raft.storage.LogFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.LogEntry;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the log knows of its entries without reading them. */
class LogMemoryTest {

    private LogFixture fixture;
    private VerifiedLogStorage log;

    @BeforeEach
    void appendTwoTerms(@TempDir Path directory) throws Exception {
        fixture = LogFixture.create(directory);
        log = fixture.open();
        log.appendEntries(entries(1, 2, 1));
        log.appendEntries(entries(3, 4, 5));
    }

    @AfterEach
    void close() {
        log.shutdown();
    }

    @Test
    void newestEntriesStayInMemoryUntilOthersDisplaceThem() {
        assertThat(termsOnDisk(4)).containsOnly(0L);

        appendLarge(5, 5);

        assertThat(termsOnDisk(6)).containsExactly(1L, 1L, 5L, 5L, 0L, 0L);
    }

    @Test
    void termsAreKnownAfterARestart() throws Exception {
        log.shutdown();
        log = fixture.inspectAndOpen();

        assertThat(termsOnDisk(5)).containsExactly(1L, 1L, 5L, 5L, 0L);
    }

    @Test
    void replacedEntriesLeaveNoTrace() {
        log.truncateSuffix(1);
        assertThat(log.getEntry(3)).isNull();
        log.appendEntries(entries(2, 4, 7));
        assertThat(log.getEntry(3)).extracting(read -> read.getId().getTerm()).isEqualTo(7L);
        appendLarge(5, 7);

        assertThat(termsOnDisk(4)).containsExactly(1L, 7L, 7L, 7L);
    }

    @Test
    void termOutlastsItsFirstEntry() {
        log.truncatePrefix(4);
        appendLarge(5, 5);

        assertThat(termsOnDisk(4)).containsExactly(0L, 0L, 0L, 5L);
    }

    @Test
    void emptiedLogForgetsItsEntries() {
        log.reset(3);
        assertThat(log.getEntry(3)).isNull();
        log.appendEntries(entries(3, 4, 6));
        appendLarge(5, 6);

        assertThat(termsOnDisk(4)).containsExactly(0L, 0L, 6L, 6L);
    }

    private void appendLarge(long index, long term) {
        LogEntry large = entry(index, term);
        large.setData(ByteBuffer.allocate(LogMemory.BYTES_MAX));
        assertThat(log.appendEntry(large)).isTrue();
    }

    private List<Long> termsOnDisk(long lastIndex) {
        return LongStream.rangeClosed(1, lastIndex)
                .map(log::termIfOnlyOnDisk)
                .boxed()
                .toList();
    }
}
