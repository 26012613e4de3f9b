package io.tidemark.raft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.raft.StoreSettings.MemberAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberAddressTest {

    /** It writes them to its log and to its messages. */
    @ParameterizedTest
    @ValueSource(strings = {"n1.example", "10.0.0.1", "::1", "fe80::fc:ff"})
    void jraftReadsAMembersAddressBack(String host) {
        PeerId written = new PeerId(new MemberAddress("n1", host, 10_912).endpoint(), 0);
        PeerId read = new PeerId();
        assertThat(read.parse(written.toString())).isTrue();
        assertThat(read).isEqualTo(written);
    }
}
