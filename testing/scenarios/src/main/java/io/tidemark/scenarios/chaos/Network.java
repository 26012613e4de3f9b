package io.tidemark.scenarios.chaos;

import static io.tidemark.scenarios.rocketmq.Installation.HOST;
import static java.util.Objects.requireNonNull;

import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.fault.VanishedNode;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.apache.rocketmq.remoting.protocol.RequestCode;

/** The relays through which brokers reach Tidemark, the controller and each other. Clients bypass them. */
final class Network {

    /** A link that each of {@code brokers} needs to take part in the replica set. */
    private record ReplicaLink(List<Broker> brokers, Link link) {}

    private final Stage stage;

    /** Each broker's links, in the order of the nodes. */
    private final Map<Broker, List<Link>> nodeLinks = new HashMap<>();

    private final List<ReplicaLink> replicaLinks = new ArrayList<>();
    private final Map<Broker, Integer> dledgerPorts = new HashMap<>();

    /** Points the settings of members that have not started yet at the relays. */
    Network(Side side, Replication replication, List<Broker> members) throws IOException {
        this.stage = side.stage();
        for (Broker member : members) {
            nodeLinks.put(member, side.linkToTidemark(member));
        }
        if (replication instanceof Replication.Controller controller) {
            for (Broker member : members) {
                member.set("controllerAddr", relay(controller.port(), List.of(member)));
            }
        } else if (replication instanceof Replication.DLedger) {
            relayPeers(members);
        }
    }

    /** Makes a fixed slave replicate through a relay from its next start on. */
    void relaySlave(Broker master, Broker slave) throws IOException {
        slave.set("haMasterAddress", relay(master.replicationPort(), List.of(master, slave)));
    }

    /** Sends a fixed slave its {@code haMasterAddress}. In 5.3.3, the setting only makes it ignore the name server's. */
    void connectSlave(Broker master, Broker slave) throws IOException {
        String relay = toReplicaSet(slave).get(0).address();
        stage.remoting()
                .call(
                        slave.address(),
                        RequestCode.EXCHANGE_BROKER_HA_INFO,
                        Map.of("masterHaAddress", relay, "masterAddress", master.address(), "masterFlushOffset", 0));
    }

    List<Link> toTidemark(Broker broker) {
        return requireNonNull(nodeLinks.get(broker));
    }

    List<Link> toNode(ClusterNode node) {
        int index = stage.tidemark().cluster().nodes().indexOf(node);
        return nodeLinks.values().stream().map(links -> links.get(index)).toList();
    }

    VanishedNode vanish(ClusterNode node) throws IOException, InterruptedException {
        return stage.own(new VanishedNode(node, toNode(node)));
    }

    /** Returns a broker's links to its controller, its DLedger peers, or its fixed slave. */
    List<Link> toReplicaSet(Broker broker) {
        return replicaLinks.stream()
                .filter(link -> link.brokers().contains(broker))
                .map(ReplicaLink::link)
                .toList();
    }

    String dledgerAddress(Broker member) {
        return HOST + ":" + dledgerPort(member);
    }

    private int dledgerPort(Broker member) {
        return requireNonNull(dledgerPorts.get(member));
    }

    private void relayPeers(List<Broker> members) throws IOException {
        for (Broker member : members) {
            dledgerPorts.put(member, new FreePorts().next(HOST));
        }
        for (Broker member : members) {
            StringJoiner peers = new StringJoiner(";");
            for (Broker peer : members) {
                String address =
                        peer.equals(member) ? dledgerAddress(peer) : relay(dledgerPort(peer), List.of(member, peer));
                peers.add("n" + members.indexOf(peer) + "-" + address);
            }
            member.set("dLegerPeers", peers);
        }
    }

    private String relay(int port, List<Broker> brokers) throws IOException {
        Link link = stage.own(new Link(port));
        replicaLinks.add(new ReplicaLink(brokers, link));
        return link.address();
    }
}
