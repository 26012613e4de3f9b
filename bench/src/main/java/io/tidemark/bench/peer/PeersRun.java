package io.tidemark.bench.peer;

import io.tidemark.testkit.Machine;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** One comparison. It measures each system in each round, one at a time, and writes the results after each. */
final class PeersRun {

    private final PeersPlan plan;
    private final List<Contestant> contestants;
    private final String command;
    private final String commit;
    private final Path workDirectory;
    private final Path results;
    private final PrintWriter out;
    private final Map<Contestant, List<PeersResults.Round>> measured = new LinkedHashMap<>();
    private final Map<Contestant, String> skipped = new LinkedHashMap<>();
    private boolean good = true;

    /**
     * A run that has not begun.
     *
     * @param command what was run, for the page
     * @param commit what was built when it began; the results themselves may become a change of the tree
     * @param workDirectory where servers keep their files; those of one that failed stay
     * @param results where the page is written
     */
    PeersRun(
            PeersPlan plan,
            List<Contestant> contestants,
            String command,
            String commit,
            Path workDirectory,
            Path results,
            PrintWriter out) {
        this.plan = plan;
        this.contestants = List.copyOf(contestants);
        this.command = command;
        this.commit = commit;
        this.workDirectory = workDirectory;
        this.results = results;
        this.out = out;
    }

    /** Runs the comparison, and returns whether all installed systems could be measured. */
    boolean run() throws IOException, InterruptedException {
        for (int round = 1; round <= plan.rounds(); round++) {
            for (Contestant contestant : contestants) {
                measure(contestant, round);
                write();
            }
        }
        return good;
    }

    private void measure(Contestant contestant, int round) throws InterruptedException {
        Path own = workDirectory.resolve(contestant.getClass().getSimpleName());
        Map<String, Speed> speeds = new LinkedHashMap<>();
        try {
            ClusterNode.deleteTree(own);
            measure(contestant, round, own, speeds);
            ClusterNode.deleteTree(own);
        } catch (MissingException e) {
            out.printf("%s skipped: %s%n", contestant.title(), e.getMessage());
            skipped.put(contestant, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            out.printf("%s FAILED: %s; its files are in %s%n", contestant.title(), e, own);
            skipped.put(contestant, "round %d failed: %s".formatted(round, e));
            good = false;
        }
        measured.computeIfAbsent(contestant, unused -> new ArrayList<>()).add(new PeersResults.Round(speeds));
    }

    private void measure(Contestant contestant, int round, Path own, Map<String, Speed> speeds) throws Exception {
        List<Work> works = plan.works().stream()
                .map(work -> contestant.takes(work) ? work : work.ofPeer())
                .filter(contestant::takes)
                .distinct()
                .toList();
        if (works.isEmpty()) {
            return;
        }
        try (Contestant.Running running = contestant.start(Files.createDirectories(own))) {
            if (works.contains(Work.COLD)) {
                Speed speed = running.measure(Work.COLD, PeersPlan.COLD_FROM, PeersPlan.COLD_COUNTED);
                record(contestant, round, Work.COLD, speed, speeds);
            }
            List<Work> warm =
                    works.stream().filter(work -> !work.equals(Work.COLD)).toList();
            if (!warm.isEmpty()) {
                Speed unused = running.measure(heaviest(contestant), plan.warmUp(), Duration.ofSeconds(1));
            }
            for (Work work : warm) {
                record(contestant, round, work, running.measure(work, plan.warmUpOfWork(), plan.counted()), speeds);
            }
        }
    }

    private void record(Contestant contestant, int round, Work work, Speed speed, Map<String, Speed> speeds) {
        speeds.put(work.title(), speed);
        out.printf(
                Locale.ROOT,
                "%-28s round %d  %-16s  %,9.0f/s  p50 %.2f ms  p99 %.2f ms%n",
                contestant.title(),
                round,
                work.title(),
                speed.perSecond(),
                speed.p50Millis(),
                speed.p99Millis());
    }

    /** Returns the workload that warms up the system's JIT fastest, whether or not it was requested. */
    private static Work heaviest(Contestant contestant) {
        return Work.WARM.stream()
                .filter(contestant::takes)
                .reduce((lighter, heavier) -> heavier)
                .orElseThrow();
    }

    private void write() throws IOException {
        PeersResults page = PeersResults.endingNow(command, commit, Machine.description());
        for (Contestant contestant : contestants) {
            page = page.with(new PeersResults.Row(
                    contestant.title(),
                    contestant.durability(),
                    skipped.getOrDefault(contestant, ""),
                    measured.getOrDefault(contestant, List.of())));
        }
        Path unused = page.write(Files.createDirectories(results));
    }
}
