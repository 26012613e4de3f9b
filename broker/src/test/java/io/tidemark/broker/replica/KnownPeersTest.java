package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownPeersTest {
    private final List<String> warnings = new ArrayList<>();
    private final Path file;
    private KnownPeers peers;

    KnownPeersTest(@TempDir Path store) {
        file = store.resolve("tidemark.peers");
        peers = new KnownPeers(file, warnings::add);
    }

    private List<String> after(long millis, Map<String, Long> connections) {
        peers.update(connections, millis);
        return peers.list(millis).stream()
                .map(peer -> peer.link + (peer.connected ? "" : " lost"))
                .toList();
    }

    @Test
    void aLostPeerSurvivesRestartsUntilItIsRetired() {
        after(0, Map.of("a:1", 0L, "b:1", 0L));
        peers = new KnownPeers(file, warnings::add);
        assertThat(after(10, Map.of("b:2", 0L))).containsExactly("b:2", "a:1 lost");
        peers.retire(9);
        assertThat(after(20, Map.of("b:2", 1L))).containsExactly("b:2", "a:1 lost");
        peers.retire(10);
        assertThat(file).hasContent("b:2");
        assertThat(warnings).isEmpty();
    }

    @Test
    void aNewAddressReplacesAConnectionThatHadNotTimedOutYet() {
        after(0, Map.of("a:1", 0L));
        after(10, Map.of("a:1", 0L, "b:1", 0L));
        assertThat(after(20, Map.of("b:1", 1L))).containsExactly("b:1");
    }

    @Test
    void aSlaveThatRanBesideTheLostOneDoesNotReplaceIt() {
        after(0, Map.of("a:1", 0L));
        after(10, Map.of("a:1", 0L, "b:1", 0L));
        after(15, Map.of("a:1", 1L, "b:1", 1L));
        assertThat(after(20, Map.of("b:1", 2L))).containsExactly("b:1", "a:1 lost");
        after(30, Map.of());
        assertThat(after(40, Map.of("b:1", 3L))).containsExactly("b:1", "a:1 lost");
    }

    /** After a pause, a master reads the last bytes of the old connection while it accepts the new one. */
    @Test
    void aConnectionReplacesOneThatWasLastHeardInTheSamePoll() {
        after(0, Map.of("a:1", 0L));
        after(10, Map.of("a:1", 1L, "a:2", 1L));
        assertThat(after(20, Map.of("a:2", 2L))).containsExactly("a:2");
    }

    @Test
    void anUnwritableFileWarnsOnce() {
        peers = new KnownPeers(file.resolve("missing"), warnings::add);
        after(0, Map.of("a:1", 0L));
        assertThat(after(10, Map.of())).containsExactly("a:1 lost");
        assertThat(warnings).singleElement().asString().contains("cannot write");
    }
}
