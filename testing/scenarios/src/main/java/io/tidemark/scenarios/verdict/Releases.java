package io.tidemark.scenarios.verdict;

import io.tidemark.core.protocol.verdict.Verdict;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.run.VerdictWatch;
import io.tidemark.testkit.Machine;
import io.tidemark.testkit.RocketMqJars;
import io.tidemark.testkit.cluster.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Installs the jar in each release of the broker, and compares the mechanisms that run with the manual's table. */
final class Releases implements Scenario {
    private static final String PAGE = "docs/reference/inside-the-broker.md";
    private static final Pattern INSTALLED = Pattern.compile("tidemark: installed .* mechanisms=\\[(.*)]");

    @Override
    public String name() {
        return "releases";
    }

    @Override
    public String description() {
        return "the jar is installed in each release from 4.9.0 on, with and without DLedger";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(1);
        List<List<String>> table = Files.readAllLines(Machine.tree().resolve(PAGE)).stream()
                .dropWhile(line -> !line.startsWith("| broker |"))
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> Stream.of(line.split("\\|", -1))
                        .skip(1)
                        .map(String::strip)
                        .toList())
                .toList();
        for (String version : RocketMqJars.releases("rocketmq.brokers")) {
            Set<String> documented = new TreeSet<>();
            table.stream()
                    .filter(row -> row.get(0).contains(version))
                    .forEach(row -> IntStream.range(0, row.size())
                            .filter(column -> row.get(column).equals("yes"))
                            .forEach(column -> documented.add(table.get(0).get(column))));
            stage.report()
                    .check(
                            version + " is PROTECTED, with " + documented,
                            () -> Report.requireEqual("its mechanisms", install(stage, version), documented));
        }
    }

    private static Set<String> install(Stage stage, String version) throws IOException {
        try (Broker single = broker(stage, "single", version);
                Broker member = broker(stage, "dledger", version)) {
            single.set("timerWheelEnable", true);
            member.set("enableDLegerCommitLog", true);
            member.set("dLegerGroup", "group");
            member.set("dLegerSelfId", "n0");
            member.set("dLegerPeers", "n0-" + Installation.HOST + ":" + new FreePorts().next(Installation.HOST));
            single.launch();
            member.launch();
            Set<String> mechanisms = new TreeSet<>(mechanisms(member));
            member.kill();
            mechanisms.addAll(mechanisms(single));
            use(stage, single, mechanisms.contains("POP retries"));
            return mechanisms;
        }
    }

    private static Broker broker(Stage stage, String kind, String version) throws IOException {
        String name = kind + "-" + version.replace('.', '-');
        Installation home = new Installation(
                stage.directory().resolve(name),
                version,
                RocketMqJars.of("broker", version),
                version.startsWith("4.") ? JavaRuntime.find(8) : JavaRuntime.current());
        Broker broker = stage.own(new Broker(home, name, stage.nameServer(), stage.remoting()));
        broker.installPlugin();
        broker.set("tidemarkServers", stage.tidemark().servers());
        return broker;
    }

    private static List<String> mechanisms(Broker broker) {
        broker.process()
                .await(
                        broker + " runs the plug-in",
                        () -> broker.log().stream()
                                .anyMatch(line -> INSTALLED.matcher(line).find() || line.contains("cannot start")));
        return INSTALLED
                .matcher(String.join("\n", broker.log()))
                .results()
                .flatMap(line -> Stream.of(line.group(1).split(", ", -1)))
                .toList();
    }

    private static void use(Stage stage, Broker broker, boolean hasPop) throws IOException {
        broker.awaitStarted();
        broker.admin().createTopic("orders", 1);
        if (hasPop) {
            broker.admin().usePop("orders", "popping");
        }
        broker.admin().send("orders", 0, Map.of(), new byte[1]);
        broker.awaitDispatched();
        broker.admin().queryOffset("orders", "billing", 0);
        broker.admin().pull("orders", "billing", 0, 1, 1, true);
        stage.tidemark().awaitOffsets(broker, "orders", "billing", Map.of(0, 1L));
        // The verdict of the whole broker would first wait 10 s for slaves.
        new VerdictWatch(stage.tidemark(), broker.name())
                .await(
                        broker + " is PROTECTED",
                        verdict -> verdict.members().get(0).verdict() == Verdict.PROTECTED);
    }
}
