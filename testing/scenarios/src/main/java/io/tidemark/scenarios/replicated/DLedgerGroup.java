package io.tidemark.scenarios.replicated;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.client.HistoryEvent;
import io.tidemark.client.HistoryQuery;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Sides;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.scenarios.traffic.Tally;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;

/** One side's DLedger members with a log of several files, and the numbered messages sent to them. Owned by one thread. */
public final class DLedgerGroup {
    public final ReplicaSet replicas;
    public final List<Broker> members;

    private final Side side;
    private final List<Long> sent = new ArrayList<>();
    private final AtomicLong nextId = new AtomicLong();

    /** Starts the members, and creates the side's topic. */
    public DLedgerGroup(Side side, Distribution release, Consumer<List<Broker>> configure) throws IOException {
        this(side, release, 3, configure);
    }

    public DLedgerGroup(Side side, Distribution release, int size, Consumer<List<Broker>> configure)
            throws IOException {
        this.side = side;
        Replication replication = new Replication.DLedger(release, Intervals.SHORT, size);
        // These scenarios are not about the time of a load.
        side.setForPlugin("tidemarkAttachTimeoutMillis", 20_000);
        members = replication.installMembers(side);
        for (Broker member : members) {
            member.set("mappedFileSizeCommitLog", 40 << 10);
            member.set("slaveReadEnable", true);
            // The recovery of 5.5.1 cuts the queues only after their checkpoint, which by default takes a minute.
            member.set("flushConsumeQueueThoroughInterval", 1_000);
            member.set("reviveQueueNum", 1);
        }
        configure.accept(members);
        replicas = new ReplicaSet(side, replication, members);
        createTopics(side.topic());
    }

    /** Runs one side after the other, because even idle DLedger members take much CPU time. */
    public static Sides<Integer> onBothSides(Stage stage, Stage.Script<Integer> script) throws Exception {
        int plugin = script.run(stage.side(BrokerKind.PLUGIN));
        return new Sides<>(script.run(stage.side(BrokerKind.STOCK)), plugin);
    }

    public Broker leader() {
        return replicas.awaitElected(members);
    }

    /** Creates topics on the leader, and waits until the followers have them. */
    public void createTopics(String... topics) throws IOException {
        Broker leader = leader();
        for (String topic : topics) {
            leader.admin().createTopic(topic, Traffic.QUEUES);
        }
        replicas.awaitConfigCopied(leader);
    }

    /** Sends messages to the side's topic. */
    public void send(int messages) throws IOException {
        sent.addAll(send(side.topic(), messages, Map.of()));
    }

    /** Sends messages, waits until the running members have indexed them, and returns their ids. */
    public List<Long> send(String topic, int messages, Map<String, String> properties) throws IOException {
        List<Long> ids;
        // On a busy machine, each send waits long for its majority.
        ExecutorService senders = Executors.newFixedThreadPool(25);
        try {
            ids = IntStream.range(0, messages)
                    .mapToObj(i -> CompletableFuture.supplyAsync(
                            () -> sendOne(topic, i % Traffic.QUEUES, properties), senders))
                    .toList()
                    .stream()
                    .map(CompletableFuture::join)
                    .toList();
        } finally {
            senders.shutdownNow();
        }
        Broker leader = leader();
        for (Broker member : members) {
            if (member.isRunning()) {
                member.awaitLogOf(leader);
                member.awaitDispatched();
            }
        }
        return ids;
    }

    /** A new leader can take seconds to reach its followers. Only an acknowledged message counts. */
    private long sendOne(String topic, int queueId, Map<String, String> properties) {
        return Awaitility.await("a send")
                .atMost(ClusterNode.PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .ignoreExceptions()
                .until(
                        () -> {
                            long id = nextId.getAndIncrement();
                            leader().admin()
                                    .send(
                                            topic,
                                            queueId,
                                            properties,
                                            Long.toString(id).getBytes(US_ASCII));
                            return id;
                        },
                        id -> true);
    }

    /** Returns the number of messages of the side's topic that a member cannot deliver. */
    public int lacking(Broker member) throws IOException {
        return Tally.of(sent, Traffic.copies(member, side.topic(), Traffic.QUEUES))
                .skipped();
    }

    /** Kills a member once it has saved its committed position, from which the next start indexes the log. */
    public void crash(Broker member) {
        member.awaitWrite(member.store().resolve("dledger-n" + members.indexOf(member) + "/checkpoint"));
        member.kill();
    }

    public static void start(Broker member) throws IOException {
        member.launch();
        member.awaitStarted();
    }

    public void makeLeader(Broker member) {
        DLedgerTransfer transfer = new DLedgerTransfer(side.stage().remoting(), members);
        member.process().await(member + " leads", () -> {
            Broker leader = leader();
            if (!leader.equals(member)) {
                transfer.request(leader, member);
            }
            return leader.equals(member);
        });
    }

    public VerdictWatch verdict() {
        return new VerdictWatch(side.stage().tidemark(), members.get(0).name());
    }

    /** Checks that the verdict names a member as damaged, and gives the repair. */
    public void checkDamaged(Broker member) throws InterruptedException {
        Instant start = Instant.now();
        side.stage()
                .report()
                .check(
                        "the verdict is UNPROTECTED, and has the repair of " + member,
                        () -> verdict()
                                .await(
                                        "damaged-queues",
                                        verdict -> verdict.verdict() == Verdict.UNPROTECTED
                                                && verdict.remedy().contains("recheckReputOffsetFromCq")
                                                && verdict.members().stream()
                                                        .anyMatch(each -> each.address()
                                                                        .equals(member.address())
                                                                && each.kind().equals("damaged-queues")
                                                                && VerdictWatch.hasReportedSince(each, start))));
    }

    /** Returns the history's records of a kind. A broker sends a record again after a timeout. */
    public List<String> history(String kind) throws TidemarkException {
        return side
                .stage()
                .tidemark()
                .client()
                .history()
                .events(HistoryQuery.ofBroker(members.get(0).name()))
                .items()
                .stream()
                .map(HistoryEvent::reason)
                .filter(reason -> reason.startsWith(kind + ": "))
                .distinct()
                .toList();
    }

    public static Path settingsFile(Broker member) {
        return member.installation().conf().resolve("broker.conf");
    }

    public static Properties settings(Broker member) throws IOException {
        Properties settings = new Properties();
        try (Reader in = Files.newBufferedReader(settingsFile(member))) {
            settings.load(in);
        }
        return settings;
    }
}
