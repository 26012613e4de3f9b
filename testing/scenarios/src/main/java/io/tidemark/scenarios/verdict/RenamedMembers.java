package io.tidemark.scenarios.verdict;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.scenarios.traffic.Traffic;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.apache.rocketmq.common.message.MessageExt;

/** Runs the jar in brokers in which a member has another name, as it may have in a later release. */
final class RenamedMembers implements Scenario {
    private static final Distribution RELEASE = Distribution.V5_5_1;
    /** Each member, and what the verdict says without it. The plug-in's compiled code calls the last one. */
    private static final List<Map.Entry<String, String>> MEMBERS = List.of(
            Map.entry("inflightReviveRequestMap", "[POP retries]"),
            Map.entry("deliverExecutorService", "[delay levels]"),
            Map.entry("mqLockTable", "[survivors]"),
            Map.entry("pullOffsetTable", "the plug-in is off"),
            Map.entry("getOffsetPy", "[timers]"));

    @Override
    public String name() {
        return "renamed-members";
    }

    @Override
    public String description() {
        return "RocketMQ has renamed a member: the verdict names it, and no message is lost";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        // One of the runs is that of a stock broker.
        stage.allow("replaced-file");
        Side side = stage.side(BrokerKind.PLUGIN);
        Broker broker = side.broker("broker", RELEASE, JavaRuntime.current());
        broker.set("timerWheelEnable", true);
        long nextId = 0;
        Set<Long> received = new HashSet<>();
        for (Map.Entry<String, String> member : MEMBERS) {
            rename(member.getKey(), broker.installation().conf());
            broker.launch();
            broker.awaitStarted();
            side.createTopicAndGroup(broker);
            for (Map<String, String> kind :
                    List.of(Map.<String, String>of(), Map.of("DELAY", "1"), Map.of("TIMER_DELAY_SEC", "1"))) {
                broker.admin()
                        .send(side.topic(), 0, kind, Long.toString(nextId++).getBytes(US_ASCII));
            }
            long sent = nextId;
            broker.process().await("the group has all messages", () -> {
                long offset = broker.admin()
                        .queryOffset(side.topic(), side.group(), 0)
                        .orElse(0L);
                List<MessageExt> messages = broker.admin().pull(side.topic(), side.group(), 0, offset, 32, false);
                messages.forEach(message -> received.add(Traffic.idOf(message)));
                broker.admin().commit(side.topic(), side.group(), 0, offset + messages.size());
                return received.size() == sent;
            });
            BrokerVerdict verdict = new VerdictWatch(stage.tidemark(), broker.name())
                    .await(
                            "the verdict names " + member.getKey(),
                            each -> each.cause().contains(member.getKey()));
            stage.report()
                    .require(
                            "%d messages arrived; %s: %s".formatted(sent, verdict.verdict(), verdict.cause()),
                            verdict.verdict() == Verdict.UNPROTECTED
                                    && verdict.cause().contains(member.getValue()));
            broker.kill();
        }
    }

    /** Puts a changed copy of each class that has the name into a directory that precedes the jars on the class path. */
    private static void rename(String name, Path classes) throws IOException {
        ClusterNode.deleteTree(classes.resolve("org"));
        // A class file has each name once, after its length.
        String constant = "\0" + (char) name.length() + name;
        for (Path jar : RELEASE.jars().stream()
                .filter(file -> file.getFileName().toString().matches("rocketmq-(broker|store)-.*"))
                .toList()) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                for (ZipEntry entry : Collections.list(zip.entries())) {
                    String bytes = new String(zip.getInputStream(entry).readAllBytes(), ISO_8859_1);
                    if (bytes.contains(constant)) {
                        Path copy = classes.resolve(entry.getName());
                        Files.createDirectories(copy.getParent());
                        Files.writeString(
                                copy,
                                bytes.replace(constant, constant.substring(0, constant.length() - 1) + '2'),
                                ISO_8859_1);
                    }
                }
            }
        }
    }
}
