package io.tidemark.scenarios.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A random sequence of faults. It goes through all kinds in a random order before it repeats one, so that a short run covers
 * them. A longer plan with the same seed and kinds begins with the shorter one.
 *
 * @param kinds not empty
 * @param size the number of faults
 */
public record Plan(long seed, List<FaultKind> kinds, int size) {

    List<Fault> faults() {
        Random random = new Random(seed);
        List<Fault> faults = new ArrayList<>();
        List<FaultKind> remaining = new ArrayList<>();
        while (faults.size() < size) {
            if (remaining.isEmpty()) {
                remaining.addAll(kinds);
            }
            faults.add(draw(remaining.remove(random.nextInt(remaining.size())), random));
        }
        return faults;
    }

    private static Fault draw(FaultKind kind, Random random) {
        boolean idle = kind == FaultKind.IDLE;
        // Some idle periods outlast RocketMQ's longest cycle, the minute between a slave's copies.
        int lengthMillis = idle ? (random.nextInt(4) == 0 ? 80_000 : 15_000) : 1_000 + random.nextInt(7_000);
        return new Fault(
                kind,
                Duration.ofMillis(1_000 + random.nextInt(4_000)),
                Duration.ofMillis(lengthMillis),
                random.nextInt(Integer.MAX_VALUE),
                idle || kind == FaultKind.FULL_DISK || kind == FaultKind.PLANNED_ELECTION || random.nextInt(4) == 0);
    }
}
