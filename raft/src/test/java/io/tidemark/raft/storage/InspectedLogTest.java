package io.tidemark.raft.storage;

import static io.tidemark.raft.storage.LogFixture.configuration;
import static io.tidemark.raft.storage.LogFixture.entries;
import static io.tidemark.raft.storage.LogFixture.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.PeerId;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A log that the inspection has passed on, with the entries that it has read. */
class InspectedLogTest {
    private static final PeerId PEER = new PeerId("127.0.0.1", 1);

    private LogFixture fixture;
    private VerifiedLogStorage log;

    @BeforeEach
    void restartWithTenEntries(@TempDir Path root) throws Exception {
        fixture = LogFixture.create(root);
        VerifiedLogStorage first = fixture.open();
        first.appendEntry(configuration(1, 1, PEER));
        first.appendEntries(entries(2, 10, 1));
        first.shutdown();
        log = fixture.inspectAndOpen();
    }

    @AfterEach
    void shutDown() {
        log.shutdown();
    }

    @Test
    void hasItsEntriesAndConfigurations() {
        assertThat(log.getLastLogIndex()).isEqualTo(10);
        assertThat(fixture.configurations.getLastConfiguration().getConf().getPeers())
                .containsExactly(PEER);
        assertThat(log.getEntry(5)).isEqualTo(entry(5, 1));
        assertThat(log.getEntry(5)).as("read again").isEqualTo(entry(5, 1));
    }

    @Test
    void forgetsADroppedSuffix() {
        log.truncateSuffix(5);

        assertThat(log.getEntry(5)).isEqualTo(entry(5, 1));
        assertThat(log.getEntry(6)).isNull();
    }

    @Test
    void forgetsOverwrittenEntries() {
        log.appendEntries(entries(9, 10, 2));

        assertThat(log.getEntry(9)).isEqualTo(entry(9, 2));
    }

    @Test
    void forgetsEverythingOnAReset() {
        log.reset(4);

        assertThat(log.getEntry(2)).isNull();
        assertThat(log.getEntry(4)).isNull();
    }

    @Test
    void aCorruptLogIsRejectedAndClosed() throws Exception {
        log.shutdown();
        fixture.corruptEntry(7);

        assertThatThrownBy(fixture::inspectAndOpen).hasMessageContaining("index=7 fails its checksum");
        assertThat(fixture.openRejected()).hasMessageContaining("index=7 fails its checksum");
    }
}
