package io.tidemark.broker.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.port.PluginLog;
import io.tidemark.broker.wire.Forecast;
import io.tidemark.broker.wire.MemberReport.Identity;
import io.tidemark.broker.wire.MemberSink;
import io.tidemark.broker.wire.RejectedException;
import io.tidemark.core.protocol.verdict.MemberReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberReporterTest {
    private final Map<String, Long> connections = new HashMap<>();
    private final List<MemberReport> sent = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final MemberReporter reporter;
    private boolean isNodeOld;
    private long retiredMillis = -1;

    private final class Surroundings implements Replication, MemberSink, PluginLog {
        @Override
        public String link() {
            return "";
        }

        @Override
        public Map<String, Long> peers() {
            return connections;
        }

        @Override
        public long reportMember(io.tidemark.broker.wire.MemberReport report) throws IOException {
            if (isNodeOld) {
                throw new RejectedException("UNSUPPORTED", "code 11052");
            }
            sent.add(MemberReport.decode(report.toBytes()));
            return retiredMillis;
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
            throw new AssertionError(message, cause);
        }
    }

    MemberReporterTest(@TempDir Path store) {
        Surroundings all = new Surroundings();
        Forecast forecast = new Forecast(
                Forecast.Outcome.UNKNOWN, "starting", "x".repeat(2_000), "", "master", 7, -1, -1, -1, List.of());
        reporter = new MemberReporter(
                () -> "m:1",
                new Identity(-5, "full", "1", "5"),
                () -> forecast,
                all,
                new KnownPeers(store.resolve("peers"), all::warn),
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
    void oldNodesCauseNoWarningAndGetReportsOnceUpgraded() {
        isNodeOld = true;
        reporter.step(() -> 0);
        reporter.step(() -> 3_000);
        isNodeOld = false;
        reporter.step(() -> 6_000);

        assertThat(log).containsExactly("info");
        assertThat(sent).hasSize(1);
    }
}
