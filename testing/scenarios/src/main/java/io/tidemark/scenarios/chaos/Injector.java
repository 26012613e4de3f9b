package io.tidemark.scenarios.chaos;

import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.fault.VanishedNode;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import io.tidemark.testkit.cluster.Signals;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Injects one fault into a healthy site, and undoes it. The consumer survives each fault that spares the master. */
record Injector(Site site, Clients clients) {

    /** Returns the causes for warnings that the fault gave. The site may still be recovering. */
    Set<Cause> inject(Fault fault, Broker master) throws IOException, InterruptedException {
        MasterFaults onMaster = new MasterFaults(site, clients, master);
        Broker slave = fault.targetAmong(site.others(master));
        LocalCluster nodes = site.nodes();
        ClusterNode node = fault.targetAmong(nodes.nodes());
        return switch (site.side().hasPlugin() ? fault.kind() : fault.kind().withoutTidemark()) {
            case KILL_MASTER -> onMaster.kill();
            case KILL_MASTER_AND_NODE -> onMaster.killWith(node);
            case KILL_MASTER_AND_VANISH_NODE -> onMaster.killWithVanishing(node);
            case KILL_MASTER_AND_TIDEMARK -> onMaster.killWithTidemark();
            case POWER_CUT_MASTER -> onMaster.cutPower();
            case PAUSE_MASTER -> onMaster.pause(fault);
            case PARTITION_MASTER -> onMaster.partition(fault);
            case ELECTION -> onMaster.elect(slave);
            case PLANNED_ELECTION -> onMaster.electAsPlanned(slave);
            case FAIL_BACK -> onMaster.failBack(slave);
            case RESTART_BROKERS -> onMaster.restartAfterSlaves();
            case FULL_DISK -> onMaster.fillDisk();
            case RESET_PAIR -> Set.of(); // it needs its own consumer; see ResetPair
            case KILL_SLAVE -> harmless(slave::kill, site::launchBrokers);
            case POWER_CUT_SLAVE -> harmless(() -> site.cutPower(slave), site::launchBrokers);
            case PAUSE_SLAVE -> harmless(signal("STOP", slave), fault::awaitEnd, signal("CONT", slave));
            case PARTITION_TIDEMARK -> partition(site.network().toTidemark(fault.targetAmong(site.members())), fault);
            case KILL_NODE -> harmless(node::kill, node::start);
            case PAUSE_NODE -> harmless(node::pause, fault::awaitEnd, node::resume);
            case VANISH_NODE -> {
                VanishedNode gone = site.network().vanish(node);
                yield harmless(fault::awaitEnd, gone::bringBack);
            }
            case PARTITION_NODE -> partition(site.network().toNode(node), fault);
            case NODE_ELECTION ->
                harmless(() -> nodes.makeLeader(fault.targetAmong(nodes.others(nodes.awaitLeader()))));
            case RESTART_NODES -> harmless(this::restartNodes);
            case IDLE -> harmless(fault::awaitEnd);
        };
    }

    private void restartNodes() {
        for (ClusterNode node : site.nodes().nodes()) {
            node.stop();
            site.nodes().start();
        }
    }

    private static Set<Cause> partition(List<Link> links, Fault fault) throws IOException, InterruptedException {
        return harmless(() -> links.forEach(Link::cut), fault::awaitEnd, () -> links.forEach(Link::heal));
    }

    private static Step signal(String name, Broker broker) {
        return () -> Signals.send(name, broker.process().process());
    }

    /** Runs the steps of a fault that is no cause for any warning. */
    private static Set<Cause> harmless(Step... steps) throws IOException, InterruptedException {
        for (Step step : steps) {
            step.run();
        }
        return Set.of();
    }

    private interface Step {
        void run() throws IOException, InterruptedException;
    }
}
