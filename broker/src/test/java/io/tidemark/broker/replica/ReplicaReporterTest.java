package io.tidemark.broker.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.Forecast;
import io.tidemark.broker.wire.RejectedException;
import io.tidemark.broker.wire.RepeatCount;
import io.tidemark.broker.wire.ReplicaReport.Identity;
import io.tidemark.broker.wire.ReplicaSink;
import io.tidemark.broker.wire.Retirements;
import io.tidemark.broker.wire.UncoveredKind;
import io.tidemark.core.protocol.verdict.MemberReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaReporterTest {
    private final Map<String, Long> connections = new HashMap<>();
    private final List<MemberReport> sent = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final ReplicaReporter reporter;
    private final Set<String> groups = new HashSet<>();
    private boolean isRocketMqUnknown;
    private boolean isNodeDown;
    private long retiredMillis = -1;

    private final class Surroundings implements UncoveredFinder, Replication, ReplicaSink, PluginLog {
        @Override
        public void sample(long nowMillis) {
            if (isRocketMqUnknown) {
                throw new NoSuchMethodError("getOffsetTable");
            }
        }

        @Override
        public List<UncoveredKind> uncovered(boolean servesConsumers) {
            sample(0);
            return servesConsumers ? List.of(Gap.BROADCASTING.foundIn(groups, -1)) : List.of();
        }

        @Override
        public String link() {
            return "";
        }

        @Override
        public Map<String, Long> peers() {
            return connections;
        }

        @Override
        public Retirements reportMember(io.tidemark.broker.wire.ReplicaReport report) throws IOException {
            if (isNodeDown) {
                throw new RejectedException("UNAVAILABLE", "no leader");
            }
            sent.add(MemberReport.decode(report.toBytes()));
            return new Retirements(retiredMillis, retiredBrokers);
        }

        @Override
        public void close() {}

        @Override
        public void info(String message) {
            log.add("info");
        }

        @Override
        public void warn(String message) {
            log.add("warn");
        }

        @Override
        public void error(String message, Throwable cause) {
            assertThat(cause).isInstanceOf(NoSuchMethodError.class);
            log.add("error");
        }
    }

    private List<String> retiredBrokers = List.of();
    private final Path retiredFile;

    ReplicaReporterTest(@TempDir Path store) {
        Surroundings all = new Surroundings();
        Forecast forecast = new Forecast(
                Forecast.Outcome.UNKNOWN,
                "starting",
                "x".repeat(2_000),
                "",
                "master",
                7,
                -1,
                repeats(Map.of("small", 1L, "large", 9L)),
                List.of());
        retiredFile = store.resolve("retired");
        reporter = new ReplicaReporter(
                () -> "m:1",
                new Identity(-5, "full", "1", "5"),
                () -> forecast,
                all,
                all,
                new KnownPeers(store.resolve("peers"), all::warn),
                new Neighbours(() -> List.of("b", "c"), retiredFile, all::warn),
                all,
                all);
    }

    @Test
    void reportsWhenDueOrChangedAndSaysGoodbye() {
        connections.put("s:1", 0L);
        reporter.step(() -> 0);
        reporter.step(() -> 500);
        connections.clear();
        reporter.step(() -> 1_000);
        retiredMillis = 100;
        reporter.step(() -> 4_000);
        reporter.step(() -> 7_000);
        reporter.sayGoodbye();

        assertThat(sent).extracting(report -> report.peers().size()).containsExactly(1, 1, 1, 0, 0);
        assertThat(sent.get(2).peers()).containsExactly(new MemberReport.Peer("s:1", false, 3_000));
        assertThat(sent).extracting(MemberReport::stopping).containsExactly(false, false, false, false, true);
    }

    @Test
    void namesTheFirstGroupsOfAnExceptionAndCountsAll() {
        IntStream.range(100, 400).forEach(i -> groups.add("g\n" + i));
        reporter.step(() -> 0);

        assertThat(sent.get(0).uncovered()).singleElement().satisfies(uncovered -> {
            assertThat(uncovered.kind()).isEqualTo("broadcasting");
            assertThat(uncovered.groups()).hasSize(16).startsWith("g?100", "g?101");
            assertThat(uncovered.groupCount()).isEqualTo(300);
        });
    }

    @Test
    void theLargestReportFitsTheLimitOfReleasedNodes() {
        String name = "n".repeat(300);
        String sentence = "s".repeat(2_000);
        long most = Long.MAX_VALUE - 1;
        Set<String> many =
                IntStream.range(10, 99).mapToObj(i -> i + "g".repeat(23)).collect(Collectors.toSet());
        Set<Gap> ofGroups = Set.of(Gap.LATE_COMMITS, Gap.BROADCASTING, Gap.LIGHT_QUEUES);
        byte[] body = new io.tidemark.broker.wire.ReplicaReport(
                        name,
                        new Identity(-1, "observe", name, name),
                        most,
                        false,
                        new Forecast(
                                Forecast.Outcome.UNKNOWN,
                                "k".repeat(32),
                                sentence,
                                sentence,
                                "acting-master",
                                most,
                                most,
                                repeats(many.stream()
                                        .collect(Collectors.toMap(group -> group, group -> most / many.size()))),
                                Collections.nCopies(99, name)),
                        name,
                        Collections.nCopies(99, new io.tidemark.broker.wire.ReplicaReport.Peer(name, true, most)),
                        Stream.of(Gap.values())
                                .map(gap -> ofGroups.contains(gap)
                                        ? gap.foundIn(many, most)
                                        : gap == Gap.MISSPELT_SETTING ? gap.found("x".repeat(500)) : gap.found())
                                .toList(),
                        new Neighbours(() -> List.copyOf(many), retiredFile, log::add).next(),
                        Collections.nCopies(7, "enableDLegerCommitLog=false"))
                .toBytes();

        assertThat(MemberReport.decode(body).uncovered()).hasSize(Gap.values().length);
    }

    @Test
    void aFailedSearchForExceptionsIsReportedAsOneAndCostsNoReport() {
        isRocketMqUnknown = true;
        reporter.step(() -> 0);
        reporter.step(() -> 3_000);
        isRocketMqUnknown = false;
        reporter.step(() -> 6_000);

        assertThat(sent)
                .flatExtracting(MemberReport::uncovered)
                .extracting("kind")
                .containsExactly("unchecked", "unchecked", "broadcasting");
        assertThat(log).containsExactly("error");
    }

    @Test
    void anOutageCausesNoWarningAndReportsResume() {
        isNodeDown = true;
        reporter.step(() -> 0);
        reporter.step(() -> 3_000);
        isNodeDown = false;
        reporter.step(() -> 6_000);

        assertThat(log).containsExactly("info");
        assertThat(sent).hasSize(1);
    }

    @Test
    void reportsItsGroupsAndNeighboursAndRemembersARetirement() {
        retiredBrokers = List.of("c");
        reporter.step(() -> 0);

        assertThat(sent.get(0).topGroups()).isEqualTo(Map.of("small", 1L, "large", 9L));
        assertThat(sent.get(0).neighbours()).isEqualTo(Map.of("b", false, "c", false));
        assertThat(new Neighbours(() -> List.of("b", "c"), retiredFile, log::add).next())
                .isEqualTo(Map.of("b", false, "c", true));
    }

    @Test
    void successiveReportsNameAllBrokersOfALargeCluster() {
        List<String> names =
                IntStream.range(1_000, 1_500).mapToObj(i -> "broker-" + i).toList();
        Neighbours neighbours = new Neighbours(() -> names, retiredFile, log::add);

        assertThat(IntStream.range(0, 7).mapToObj(i -> neighbours.next()).flatMap(some -> some.keySet().stream()))
                .containsAll(names);
    }

    private static RepeatCount repeats(Map<String, Long> byGroup) {
        RepeatCount count = new RepeatCount();
        byGroup.forEach((group, repeats) -> count.add(group, true, repeats, true));
        return count;
    }
}
