package io.tidemark.raft.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.StoreSettings.BindAddress;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.TestSettings;
import io.tidemark.raft.start.Trouble;
import io.tidemark.raft.start.Troubles;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ListenAddressTest {

    /** Reserved for documentation, so no host has it. Nothing is sent to it. */
    private static final String ELSEWHERE = "203.0.113.7";

    private final Troubles troubles = new Troubles();
    private final List<String> warningsAtLookups = new ArrayList<>();

    @Test
    void ownNameOnLoopbackRaisesAWarningIfAMemberIsElsewhere() throws Exception {
        assertThat(await("n1.test", "127.0.1.1", ELSEWHERE)).isEqualTo(new BindAddress("127.0.1.1", 10_912));
        assertThat(troubles.lines())
                .containsExactly(troubles.line(new Trouble.LoopbackName("n1.test", "127.0.1.1", List.of("n2"))));
    }

    @Test
    void clusterOnLoopbackRaisesNoWarning() throws Exception {
        await("n1.test", "127.0.0.1", "127.0.0.1");
        assertThat(troubles.lines()).isEmpty();
    }

    @Test
    void addressOfAnotherHostIsRejectedWithTheRemedy() {
        assertThatThrownBy(() -> await(ELSEWHERE, ELSEWHERE))
                .hasMessageContaining(ELSEWHERE + " is not an address of this host")
                .hasMessageContaining("raftListenAddress");
    }

    @Test
    void missingOrOutdatedNameIsAwaited() throws Exception {
        assertThat(await("n1.test", "", ELSEWHERE, "127.0.0.1", "127.0.0.1").host())
                .isEqualTo("127.0.0.1");
        assertThat(warningsAtLookups.get(0)).contains("n1.test does not resolve");
        assertThat(warningsAtLookups.get(1)).contains("resolves to " + ELSEWHERE + ", which is not an address of this");
        assertThat(troubles.lines()).isEmpty();
    }

    /** Finds n1's address with a resolver that returns these results in order; "" is an unknown name. */
    private BindAddress await(String ownHost, String... results) throws Exception {
        Queue<String> left = new ArrayDeque<>(List.of(results));
        List<MemberAddress> members =
                List.of(new MemberAddress("n1", ownHost, 10_912), new MemberAddress("n2", "n2.test", 10_912));
        StoreSettings settings = TestSettings.of("n1", members, Path.of("unused"), Path.of("unused"), false);
        PeerNames.Resolver resolver = host -> {
            warningsAtLookups.addAll(troubles.lines());
            String ip = left.remove();
            if (ip.isEmpty()) {
                throw new UnknownHostException(host);
            }
            return InetAddress.getAllByName(ip);
        };
        return new ListenAddress(settings, resolver).await(troubles);
    }
}
