package io.tidemark.scenarios.chaos;

import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.fault.VanishedNode;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.Signals;
import io.tidemark.testkit.disk.SmallDisks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Injects faults into the current master, and undoes them. Each method returns the causes for warnings that it gave. */
record MasterFaults(Site site, Clients clients, Broker master) {

    Set<Cause> kill() throws IOException, InterruptedException {
        clients.leave(master);
        master.kill();
        bringBack(failOver());
        return Set.of();
    }

    Set<Cause> killWith(ClusterNode node) throws IOException, InterruptedException {
        boolean leads = site.nodes().awaitLeader().equals(node);
        clients.leave(master);
        node.pause();
        master.kill();
        bringBack(failOver());
        node.resume();
        return leads ? Set.of(Cause.NO_TIDEMARK_LEADER) : Set.of();
    }

    /** Excuses no late load, even if the node was Tidemark's leader. */
    Set<Cause> killWithVanishing(ClusterNode node) throws IOException, InterruptedException {
        clients.leave(master);
        VanishedNode gone = site.network().vanish(node);
        master.kill();
        bringBack(failOver());
        gone.bringBack();
        return Set.of();
    }

    Set<Cause> killWithTidemark() throws IOException, InterruptedException {
        clients.leave(master);
        site.nodes().killAll();
        master.kill();
        Broker successor = failOver();
        clients.consume(successor);
        site.nodes().start();
        bringBack(successor);
        return Set.of(Cause.NO_TIDEMARK_LEADER);
    }

    Set<Cause> cutPower() throws IOException, InterruptedException {
        clients.leave(master);
        long lostBytes = site.cutPower(master);
        Broker successor = failOver();
        if (site.elects() || lostBytes == 0) {
            bringBack(successor);
            return Set.of();
        }
        consumeOnSlave(successor);
        // RocketMQ never truncates a fixed slave, so an operator must replace a log that is ahead of the master's.
        successor.kill();
        Path log = Site.logDirectory(successor);
        try (Stream<Path> files = Files.list(Site.logDirectory(master))) {
            for (Path file : files.toList()) {
                Files.copy(file, log.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        restartFixedMaster();
        return Set.of(Cause.LOST_TAIL);
    }

    /**
     * Neither site's result may depend on the phase of RocketMQ's timers. So an electable slave is paused, and copies nothing of what its master
     * drops, while a fixed master runs until it has saved all of that.
     */
    Set<Cause> fillDisk() throws IOException, InterruptedException {
        Process slave = site.others(master).get(0).process().process();
        clients.leave(master);
        if (site.elects()) {
            Signals.send("STOP", slave);
        }
        SmallDisks.fill(Site.logDirectory(master), 2 << 20);
        Thread.sleep(site.elects() ? 6_000 : 30_000);
        master.kill();
        Signals.send("CONT", slave);
        SmallDisks.empty(Site.logDirectory(master));
        bringBack(failOver());
        return Set.of(Cause.FULL_DISK);
    }

    Set<Cause> pause(Fault fault) throws IOException, InterruptedException {
        clients.leave(master);
        Signals.send("STOP", master.process().process());
        Broker successor = master;
        if (site.elects()) {
            successor = site.awaitElected(site.others(master));
        } else {
            fault.awaitEnd();
        }
        Signals.send("CONT", master.process().process());
        clients.query(successor);
        clients.consume(successor);
        return ofDeposedMaster();
    }

    Set<Cause> partition(Fault fault) throws IOException, InterruptedException {
        List<Link> links = new ArrayList<>(site.network().toReplicaSet(master));
        clients.leave(master);
        if (site.elects()) {
            links.forEach(Link::cut);
            Broker successor = failOver();
            links.forEach(Link::reset);
            clients.consume(successor);
            return ofDeposedMaster();
        }
        links.addAll(site.network().toTidemark(master));
        links.forEach(Link::cut);
        fault.awaitEnd();
        master.kill();
        links.forEach(Link::reset);
        bringBack(failOver());
        // The last write can precede the cut by a second.
        return fault.length().toSeconds() >= 4 ? Set.of(Cause.DETACHED_MASTER) : Set.of();
    }

    Set<Cause> elect(Broker successor) throws IOException, InterruptedException {
        handOver(master, successor);
        return Set.of();
    }

    Set<Cause> electAsPlanned(Broker successor) throws IOException, InterruptedException {
        clients.leave(master);
        Broker elected = site.elect(master, successor);
        clients.query(elected);
        // In the other elections, the old master finds its successor by itself, which can take 30 s.
        master.admin().register();
        clients.flow(elected);
        return Set.of();
    }

    Set<Cause> failBack(Broker successor) throws IOException, InterruptedException {
        handOver(handOver(master, successor), master);
        return Set.of();
    }

    Set<Cause> restartAfterSlaves() throws IOException, InterruptedException {
        for (Broker slave : site.others(master)) {
            slave.stop();
            site.launchBrokers();
            site.awaitHealthy();
        }
        clients.leave(master);
        master.stop();
        bringBack(failOver());
        return Set.of();
    }

    /**
     * Until it is fenced, an old master publishes the progress of the delayed messages and retries that it writes alone. A DLedger leader
     * cannot commit them without a majority.
     */
    private Set<Cause> ofDeposedMaster() {
        return site.topology() == Topology.CONTROLLER ? Set.of(Cause.LOST_TAIL) : Set.of();
    }

    private Broker handOver(Broker from, Broker to) throws IOException, InterruptedException {
        site.awaitEligible(from);
        clients.leave(from);
        Broker elected = site.elect(from, to);
        clients.query(elected);
        clients.consume(elected);
        return elected;
    }

    /** Returns the broker that serves consumers in the master's place, after querying it as early as a client could. */
    private Broker failOver() {
        List<Broker> others = site.others(master);
        Broker successor = site.elects() ? site.awaitElected(others) : others.get(0);
        clients.query(successor);
        return successor;
    }

    private void bringBack(Broker successor) throws IOException, InterruptedException {
        if (site.elects()) {
            site.launchBrokers();
            clients.consume(successor);
        } else {
            consumeOnSlave(successor);
            restartFixedMaster();
        }
    }

    private void consumeOnSlave(Broker slave) throws IOException, InterruptedException {
        clients.consume(slave);
        clients.leaveSlave(slave);
    }

    private void restartFixedMaster() throws IOException {
        site.launchBrokers();
        clients.query(site.awaitElected(List.of(master)));
    }
}
