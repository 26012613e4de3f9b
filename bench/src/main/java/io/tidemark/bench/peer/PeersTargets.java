package io.tidemark.bench.peer;

import io.tidemark.testkit.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The report's sections on Tidemark's own workloads and on its targets. Each target is a ratio within one round. */
final class PeersTargets {

    /** @param system the start of a contestant's title */
    private record Target(Work work, String system, Work theirWork, boolean latency, double ratio) {

        static Target throughput(Work work, double ratioMin, String system) {
            return new Target(work, system, work, false, ratioMin);
        }

        static Target p50(Work work, double ratioMax, String system) {
            return new Target(work, system, work, true, ratioMax);
        }

        String text() {
            return (latency ? "p50 at most " : "at least ") + ratio + " x " + system;
        }

        String cell(Speed ours, Speed theirs) {
            double measured = latency ? ours.p50Millis() / theirs.p50Millis() : ours.perSecond() / theirs.perSecond();
            boolean met = latency ? measured <= ratio : measured >= ratio;
            return String.format(Locale.ROOT, met ? "%.2f" : "**%.2f**", measured);
        }
    }

    private static final List<Target> TARGETS = List.of(
            new Target(Work.COLD, "RocketMQ", new Work(8, 64), false, 1),
            Target.throughput(new Work(8, 1024), 2.5, "RocketMQ"),
            Target.throughput(new Work(8, 1024), 0.3, "Netty echo"),
            Target.throughput(new Work(8, 64), 2.5, "RocketMQ"),
            Target.throughput(new Work(1, 512), 1.5, "RheaKV"),
            Target.throughput(new Work(1, 512), 15, "etcd"),
            Target.throughput(new Work(1, 512), 15, "Kafka"),
            Target.throughput(new Work(1, 64), 1, "RocketMQ"),
            Target.throughput(new Work(1, 64), 1.3, "RheaKV"),
            Target.throughput(new Work(1, 64), 8, "etcd"),
            Target.throughput(new Work(1, 64), 8, "Kafka"),
            Target.p50(new Work(1, 64), 1.2, "stock JRaft"),
            Target.p50(new Work(1, 1), 1.2, "etcd"),
            Target.p50(new Work(1, 1), 1.25, "stock JRaft"));

    private final PeersResults.Row ours;
    private final List<PeersResults.Row> all;

    PeersTargets(PeersResults.Row ours, List<PeersResults.Row> all) {
        this.ours = ours;
        this.all = all;
    }

    List<String> lines() {
        Table own = new Table().left("Tidemark only", "load").right("positions/s (p50, p99)");
        own.row(
                Work.COLD.title(),
                "seconds 6 to 14 of a load that starts when a new cluster has a leader",
                ours.medianText(Work.COLD));
        own.row(
                Work.PLUGIN.title(),
                "8 simulated brokers, each with one write of 1,024 positions in flight",
                ours.medianText(Work.PLUGIN));
        Table targets = new Table().left("workload", "target", "rounds");
        TARGETS.forEach(target -> targets.row(target.work().title(), target.text(), rounds(target)));

        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(own.markdown());
        lines.addAll(List.of(
                "",
                "The targets, with the ratio in each round. The other systems are always warm. Misses are bold.",
                ""));
        lines.addAll(targets.markdown());
        return lines;
    }

    private String rounds(Target target) {
        Optional<PeersResults.Row> other = all.stream()
                .filter(row -> row.title().startsWith(target.system()))
                .findFirst();
        List<PeersResults.Round> theirRounds =
                other.map(PeersResults.Row::rounds).orElse(List.of());
        List<String> cells = new ArrayList<>();
        for (int round = 0; round < Math.min(ours.rounds().size(), theirRounds.size()); round++) {
            Speed our = ours.rounds().get(round).speeds().get(target.work().title());
            Speed their = theirRounds.get(round).speeds().get(target.theirWork().title());
            cells.add(our == null || their == null ? "-" : target.cell(our, their));
        }
        return cells.isEmpty() ? "-" : String.join(", ", cells);
    }
}
