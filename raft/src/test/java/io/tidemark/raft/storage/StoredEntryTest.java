package io.tidemark.raft.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import org.junit.jupiter.api.Test;

class StoredEntryTest {

    /** JRaft's decoder throws for an address that is none. */
    @Test
    void flippedBitInAMembersPortFailsTheChecksum() {
        byte[] stored = StoredEntry.encode(LogFixture.configuration(1, 1, new PeerId("127.0.0.1", 7)));
        int port = new String(stored, ISO_8859_1).indexOf(":7") + 1;
        stored[port] ^= 0x40;

        assertThat(StoredEntry.decode(1, stored, 0)).isEqualTo(new StoredEntry(null, "fails its checksum"));
    }

    /** Some corruption selects JRaft's version 1 decoder, which allocates a list of whatever length the bytes give. */
    @Test
    void flippedFirstByteCausesNoLargeAllocation() {
        byte[] stored = StoredEntry.encode(LogFixture.configuration(1, 1, new PeerId("127.0.0.1", 7)));
        stored[0] = (byte) 0xB8;

        assertThat(StoredEntry.decode(1, stored, 0)).isEqualTo(new StoredEntry(null, "fails its checksum"));
    }

    @Test
    void configurationWithoutMembersIsRejected() {
        assertThat(StoredEntry.decode(1, StoredEntry.encode(LogFixture.configuration(1, 1)), 0)
                        .entry())
                .isNull();
    }
}
