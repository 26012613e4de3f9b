package io.tidemark.bench.micro;

import io.tidemark.testkit.table.Table;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/** JMH's results as a table, in which each score of RocketMQ stands beside the matching score of Tidemark. */
final class ScoreTable {

    /** Maps each benchmark of RocketMQ to the benchmark whose row it shares. */
    private static final Map<String, String> COUNTERPARTS = Map.of(
            "RocketMq.commit", "OffsetTable.commitByOne",
            "RocketMq.persist", "Snapshot.write",
            "RocketMq.load", "Snapshot.load",
            "Footprint.buildInRocketMq", "Footprint.build");

    /** The units of the {@link EventCounters}, by name. */
    private static final Map<String, String> COUNTER_UNITS =
            Map.of("bytesPerPosition", "heap bytes/position", "residentMebibytes", "resident MiB");

    private record Subject(String name, String parameters, String unit) {}

    private final Map<Subject, String> tidemark = new LinkedHashMap<>();
    private final Map<Subject, String> rocketMq = new HashMap<>();

    private ScoreTable() {}

    static Table of(Collection<RunResult> results) {
        ScoreTable scores = new ScoreTable();
        results.forEach(scores::add);
        Table table = new Table().left("benchmark", "parameters", "unit").right("Tidemark", "RocketMQ");
        scores.tidemark.forEach((subject, cell) -> table.row(
                subject.name(), subject.parameters(), subject.unit(), cell, scores.rocketMq.getOrDefault(subject, "")));
        return table;
    }

    private void add(RunResult run) {
        BenchmarkParams benchmark = run.getParams();
        String owner = benchmark.getBenchmark().replaceFirst(".*\\.(\\w+)Benchmark\\.\\w+", "$1.");
        String parameters = benchmark.getParamsKeys().stream()
                .map(key -> key + "=" + benchmark.getParam(key))
                .collect(Collectors.joining(", "));
        Result<?> primary = run.getPrimaryResult();
        // A group's primary result adds up different operations, so each of its methods gets a row instead.
        Collection<String> methods = benchmark.getThreadGroupLabels();
        for (String method : methods.size() > 1 ? methods : List.of(primary.getLabel())) {
            Result<?> result = run.getSecondaryResults().getOrDefault(method, primary);
            put(owner + method, parameters, result.getScoreUnit(), cell(result.getScore(), result.getScoreError()));
        }
        COUNTER_UNITS.forEach((name, unit) -> {
            Result<?> counter = run.getSecondaryResults().get(name);
            if (counter != null) {
                put(
                        owner + primary.getLabel(),
                        parameters,
                        unit,
                        cell(counter.getScore(), EventCounters.error(counter)));
            }
        });
    }

    private void put(String name, String parameters, String unit, String cell) {
        (COUNTERPARTS.containsKey(name) ? rocketMq : tidemark)
                .put(new Subject(COUNTERPARTS.getOrDefault(name, name), parameters, unit), cell);
    }

    /** Formats a score with at least three significant digits. JMH gives no error for fewer than three iterations. */
    static String cell(double score, double error) {
        int decimals = score > 0 ? Math.max(0, 2 - (int) Math.floor(Math.log10(score))) : 0;
        return Table.number(score, decimals) + (Double.isNaN(error) ? "" : " ± " + Table.number(error, decimals));
    }
}
