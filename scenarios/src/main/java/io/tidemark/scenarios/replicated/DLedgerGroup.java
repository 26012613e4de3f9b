package io.tidemark.scenarios.replicated;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Consumer;

/** One side's three DLedger members with a log of several files, and the numbered messages sent to them. Owned by one thread. */
final class DLedgerGroup {
    final ReplicaSet replicas;
    final List<Broker> members;

    private final Side side;
    private final Distribution release;
    private final List<Long> sent = new ArrayList<>();
    private long nextId;

    /** Starts the members, and creates the side's topic. */
    DLedgerGroup(Side side, Distribution release, Consumer<Broker> configure) throws IOException {
        this.side = side;
        this.release = release;
        Replication replication = new Replication.DLedger(release);
        // Six brokers start at once, and these scenarios are not about the time of a load.
        side.setForPlugin("tidemarkAttachTimeoutMillis", 20_000);
        members = replication.installMembers(side);
        for (Broker member : members) {
            member.set("mappedFileSizeCommitLog", 40 << 10);
            member.set("slaveReadEnable", true);
            // The recovery of 5.5.1 cuts the queues only after their checkpoint, which by default takes a minute.
            member.set("flushConsumeQueueThoroughInterval", 1_000);
            configure.accept(member);
        }
        replicas = new ReplicaSet(side, replication, members);
        createTopic(side.topic());
        replicas.awaitTopicCopied(leader());
    }

    Broker leader() {
        return replicas.awaitElected(members);
    }

    void createTopic(String topic) throws IOException {
        // Version 4 rejects the creation of a topic on a follower.
        for (Broker member : release == Distribution.V4_9 ? List.of(leader()) : members) {
            member.admin().createTopic(topic, Traffic.QUEUES);
        }
    }

    /** Sends messages to the side's topic. */
    void send(int messages) throws IOException {
        sent.addAll(send(side.topic(), messages, Map.of()));
    }

    /** Sends messages, waits until the running members have indexed them, and returns their ids. */
    List<Long> send(String topic, int messages, Map<String, String> properties) throws IOException {
        Broker leader = leader();
        List<Long> ids = new ArrayList<>();
        for (int i = 0; i < messages; i++) {
            leader.admin()
                    .send(
                            topic,
                            i % Traffic.QUEUES,
                            properties,
                            Long.toString(nextId).getBytes(US_ASCII));
            ids.add(nextId++);
        }
        for (Broker member : members) {
            if (member.isRunning()) {
                member.awaitLogOf(leader);
                member.awaitDispatched();
            }
        }
        return ids;
    }

    /** Returns the number of messages of the side's topic that a member cannot deliver. */
    int lacking(Broker member) throws IOException {
        return Tally.of(sent, Traffic.copies(member, side.topic(), Traffic.QUEUES))
                .skipped();
    }

    /** Kills a member once it has saved its committed position, from which the next start indexes the log. */
    void crash(Broker member) {
        member.awaitWrite(member.store().resolve("dledger-n" + members.indexOf(member) + "/checkpoint"));
        member.kill();
    }

    static void start(Broker member) throws IOException {
        member.launch();
        member.awaitStarted();
    }

    void makeLeader(Broker member) {
        DLedgerTransfer transfer = new DLedgerTransfer(side.stage().remoting(), members);
        member.process().await(member + " leads", () -> {
            Broker leader = leader();
            if (!leader.equals(member)) {
                String peer = settings(leader).getProperty("dLegerPeers").split(";", -1)[members.indexOf(leader)];
                transfer.request(leader, peer.substring(peer.indexOf('-') + 1), member);
            }
            return leader.equals(member);
        });
    }

    static Path settingsFile(Broker member) {
        return member.installation().conf().resolve("broker.conf");
    }

    static Properties settings(Broker member) throws IOException {
        Properties settings = new Properties();
        try (Reader in = Files.newBufferedReader(settingsFile(member))) {
            settings.load(in);
        }
        return settings;
    }
}
