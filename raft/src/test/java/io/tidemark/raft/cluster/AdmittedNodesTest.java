package io.tidemark.raft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.storage.ConfigurationHistory;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Of the node n1, whose settings name n1 and n2. */
class AdmittedNodesTest {

    private final Members members =
            new Members("n1", List.of(new MemberAddress("n1", "h1", 1), new MemberAddress("n2", "h2", 1)));
    private final Leadership leadership = new Leadership();
    private List<Endpoint> told = List.of();
    private long nanos;
    private final AdmittedNodes admitted = new AdmittedNodes(members, leadership, () -> told, () -> nanos);

    private void configure(String... hosts) {
        Configuration configuration = new Configuration();
        for (String host : hosts) {
            configuration.addPeer(new PeerId(host, 1));
        }
        members.follow(() -> Optional.of(new ConfigurationHistory.Entry(1, configuration)));
    }

    private List<String> hosts() {
        return admitted.get().stream().map(Endpoint::getIp).distinct().sorted().toList();
    }

    @Test
    void newNodeAdmitsConfiguredPeersAndThePeersTheyReport() {
        told = List.of(new Endpoint("h3", 1));

        assertThat(hosts()).containsExactly("h1", "h2", "h3");
    }

    @Test
    void nodeWithALeaderAdmitsOnlyMembers() {
        configure("h1", "h2", "h3");
        told = List.of(new Endpoint("h9", 1));
        leadership.follow(new PeerId("h3", 1), 7);
        assertThat(hosts()).containsExactly("h1", "h2", "h3");

        leadership.lead(8);
        assertThat(hosts()).containsExactly("h1", "h2", "h3");
    }

    @Test
    void returningNodeAdmitsALeaderThatJoinedMeanwhile() {
        configure("h1", "h2", "h3");
        told = List.of(new Endpoint("h4", 1));
        assertThat(hosts()).containsExactly("h1", "h2", "h3", "h4");

        leadership.follow(new PeerId("h4", 1), 7);
        assertThat(hosts()).containsExactly("h1", "h2", "h3", "h4");
    }

    @Test
    void removedNodeIsRejectedAfterAGracePeriodEvenIfConfigured() {
        configure("h1", "h2", "h3");
        leadership.follow(new PeerId("h3", 1), 7);
        assertThat(hosts()).contains("h2");

        configure("h1", "h3");
        nanos += AdmittedNodes.GRACE_PERIOD.toNanos();
        assertThat(hosts()).contains("h2");

        nanos++;
        assertThat(hosts()).containsExactly("h1", "h3");
        leadership.lose();
        assertThat(hosts()).containsExactly("h1", "h3");
    }
}
