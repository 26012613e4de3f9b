package io.tidemark.scenarios.duplicates;

import static java.util.Objects.requireNonNull;
import static org.awaitility.Awaitility.await;

import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Remoting;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Cuts a master off from its controller. The master serves until it is deposed, and the consumer dies at that moment. */
final class Partition implements Fault {

    private final Remoting remoting;
    private final Replication.Controller controller;
    private final Map<Broker, Link> heartbeats = new HashMap<>();

    /** Routes the heartbeats of members that have not started yet through links. */
    Partition(Side side, Replication.Controller controller, List<Broker> members) throws IOException {
        this.remoting = side.stage().remoting();
        this.controller = controller;
        // Until it learns of the election, the old master publishes offsets of messages that its successor lacks.
        side.stage().allow("short-log");
        for (Broker member : members) {
            Link link = side.stage().own(new Link(controller.port()));
            member.set("controllerAddr", link.address());
            heartbeats.put(member, link);
        }
    }

    @Override
    public Duration delay() {
        return Replication.Controller.SHORT_HEARTBEAT_TIMEOUT;
    }

    @Override
    public void inject(Broker master, Traffic traffic) {
        Link link = requireNonNull(heartbeats.get(master));
        link.cut();
        // The name server would report it too late: the consumer could already have committed to the new master.
        await("the controller deposes " + master)
                .atMost(ClusterNode.PATIENCE)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> !master.address().equals(controller.masterAddress(remoting, master.name())));
        traffic.consumer().kill();
        link.reset();
    }
}
