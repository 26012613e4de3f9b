package io.tidemark.bench.peer;

import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.testkit.table.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The results of one run, as stored in peers.json.
 *
 * @param command the command that was run
 * @param commit the tree's commit
 * @param machine CPUs, memory, kernel and Java
 * @param ended date and time, UTC
 */
record PeersResults(String command, String commit, String machine, String ended, List<Row> rows) {

    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    PeersResults {
        rows = List.copyOf(rows);
    }

    /**
     * One contestant.
     *
     * @param durability where an acknowledged commit is
     * @param skipped why it was not measured, or not to the end; empty when it was
     */
    record Row(String title, String durability, String skipped, List<Round> rounds) {

        Row {
            rounds = List.copyOf(rounds);
        }

        boolean isOurs() {
            return title.startsWith("Tidemark");
        }

        /** Returns whether the system stores commits. The echo server does not. */
        boolean keepsCommits() {
            return !durability.equals(Contestant.NOTHING_STORED);
        }

        /** Returns what it did in a round. A peer's own client stands against both Tidemark's frames and its Java client. */
        Optional<Speed> speed(Round round, Work work) {
            Optional<Speed> own = Optional.ofNullable(round.speeds().get(work.title()));
            return isOurs()
                    ? own
                    : own.or(() ->
                            Optional.ofNullable(round.speeds().get(work.ofPeer().title())));
        }

        /** The round whose speed is the median of this work; of two in the middle the slower. */
        Optional<Speed> median(Work work) {
            List<Speed> speeds = rounds.stream()
                    .flatMap(round -> speed(round, work).stream())
                    .sorted(Comparator.comparingDouble(Speed::perSecond))
                    .toList();
            return speeds.isEmpty() ? Optional.empty() : Optional.of(speeds.get((speeds.size() - 1) / 2));
        }

        /** Returns the median round's throughput, p50 and p99 as a table cell. */
        String medianText(Work work) {
            return median(work)
                    .map(speed -> String.format(
                            Locale.ROOT, "%,.0f (%.2f, %.1f)", speed.perSecond(), speed.p50Millis(), speed.p99Millis()))
                    .orElse("-");
        }
    }

    /** One start of a contestant: by the work's title what it did. */
    record Round(Map<String, Speed> speeds) {}

    static PeersResults endingNow(String command, String commit, String machine) {
        String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        return new PeersResults(command, commit, machine, now, List.of());
    }

    /** The same with one more contestant. */
    PeersResults with(Row row) {
        List<Row> more = new ArrayList<>(rows);
        more.add(row);
        return new PeersResults(command, commit, machine, ended, more);
    }

    /** Writes peers.json, peers.md and peers.svg; returns the page. */
    Path write(Path directory) throws IOException {
        JSON.writeValue(directory.resolve("peers.json").toFile(), this);
        Files.writeString(directory.resolve("peers.svg"), new PeersChart(this).svg());
        return Files.write(directory.resolve("peers.md"), lines());
    }

    private List<String> lines() {
        List<String> lines = new ArrayList<>(List.of(
                "# Tidemark and its peers",
                "",
                "`%s`, ended %s, commit %s. %s.".formatted(command, ended, commit, machine),
                "",
                "Single-offset commits/s in the median round, with that round's p50 and p99 latency in ms.",
                "Servers and load share the machine. The columns are connections x commits in flight on each.",
                ""));
        Table table = workloadTable("", "an acknowledged commit is");
        for (Row row : rows) {
            table.row(cells(row::medianText, row.title(), row.durability()));
        }
        lines.addAll(table.markdown());
        rows.stream().filter(Row::isOurs).findFirst().ifPresent(ours -> {
            ratios(ours, lines);
            lines.add("");
            lines.addAll(ownWorkloads(ours).markdown());
            uses(ours, lines);
        });
        rows.stream()
                .filter(row -> !row.skipped().isEmpty())
                .forEach(row -> lines.addAll(List.of("", "%s: %s".formatted(row.title(), row.skipped()))));
        lines.addAll(List.of("", "![commits/s](peers.svg)"));
        return lines;
    }

    private static Table ownWorkloads(Row ours) {
        Table table = new Table().left("Tidemark only", "load").right("positions/s (p50, p99)");
        table.row(
                Work.COLD.title(),
                "seconds 6 to 14 of a load that starts when a new cluster has a leader",
                ours.medianText(Work.COLD));
        table.row(
                Work.PLUGIN.title(),
                "8 simulated brokers, each with one write of 1,024 positions in flight",
                ours.medianText(Work.PLUGIN));
        return table;
    }

    private void uses(Row ours, List<String> lines) {
        List<Row> peers = rows.stream()
                .filter(row -> !row.isOurs() && row.durability().equals(ours.durability()))
                .toList();
        lines.addAll(List.of(
                "",
                "Other uses: Tidemark's positions/s, and its ratios as above. Reads are linearizable. RheaKV's client cannot be sent to",
                "a follower, so it reads from all nodes in turn.",
                ""));
        Table table = new Table().left("").right(ours.title());
        peers.forEach(peer -> table.right(peer.title()));
        for (Work work : Work.USES) {
            table.row(Stream.concat(
                            Stream.of(work.title(), ours.medianText(work)),
                            peers.stream().map(peer -> ratio(ours, peer, work)))
                    .toList());
        }
        lines.addAll(table.markdown());
    }

    private void ratios(Row ours, List<String> lines) {
        lines.addAll(List.of(
                "",
                "Tidemark's throughput divided by each system's in the same round: the median, lowest and highest ratio.",
                "Then the same ratio for the p50 latency.",
                ""));
        Table table = workloadTable("");
        rows.stream()
                .filter(row -> !row.isOurs())
                .forEach(row -> table.row(cells(work -> ratio(ours, row, work), row.title())));
        lines.addAll(table.markdown());
    }

    /**
     * Compares within each round, so that the machine's drift affects both systems alike. Of two medians it takes the one
     * that is worse for Tidemark.
     */
    private static String ratio(Row us, Row them, Work work) {
        double[] speeds = ratios(us, them, work, Speed::perSecond);
        double[] latencies = ratios(us, them, work, Speed::p50Millis);
        return speeds.length == 0
                ? "-"
                : String.format(
                        Locale.ROOT,
                        "%.2f (%.2f to %.2f), p50 %.2f",
                        speeds[(speeds.length - 1) / 2],
                        speeds[0],
                        speeds[speeds.length - 1],
                        latencies[latencies.length / 2]);
    }

    /** Of all rounds in which both did this work, the smallest first. */
    private static double[] ratios(Row us, Row them, Work work, ToDoubleFunction<Speed> figure) {
        return IntStream.range(0, Math.min(us.rounds().size(), them.rounds().size()))
                .filter(round -> Stream.of(us, them)
                        .allMatch(
                                row -> row.speed(row.rounds().get(round), work).isPresent()))
                .mapToDouble(round ->
                        figure.applyAsDouble(speed(us, round, work)) / figure.applyAsDouble(speed(them, round, work)))
                .sorted()
                .toArray();
    }

    private static Speed speed(Row row, int round, Work work) {
        return row.speed(row.rounds().get(round), work).orElseThrow();
    }

    /** Returns a table with these columns, followed by one for each workload. */
    private static Table workloadTable(String... headings) {
        return new Table()
                .left(headings)
                .right(Work.WARM.stream().map(Work::title).toArray(String[]::new));
    }

    private static List<String> cells(Function<Work, String> cell, String... first) {
        return Stream.concat(Stream.of(first), Work.WARM.stream().map(cell)).toList();
    }
}
