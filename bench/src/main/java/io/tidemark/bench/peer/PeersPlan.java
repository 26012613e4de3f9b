package io.tidemark.bench.peer;

import java.time.Duration;
import java.util.List;

/**
 * The parameters of a comparison.
 *
 * @param rounds how often each system is started and measured
 * @param warmUp the time under the heaviest load after a start, before any measurement
 * @param counted the measured time of each workload
 * @param works the workloads, in order
 */
record PeersPlan(int rounds, Duration warmUp, Duration counted, List<Work> works) {

    /** The cold workload counts seconds 6 to 14 of a load that starts as soon as a new cluster has a leader. */
    static final Duration COLD_FROM = Duration.ofSeconds(6);

    static final Duration COLD_COUNTED = Duration.ofSeconds(8);

    /** Before each work, so that its client is warm too. */
    private static final Duration WARM_UP_OF_WORK = Duration.ofSeconds(4);

    PeersPlan {
        works = List.copyOf(works);
        if (rounds < 1 || counted.toSeconds() < 1 || warmUp.isNegative()) {
            throw new IllegalArgumentException("rounds=%d seconds=%d warm-up=%d, expected at least 1, 1 and 0"
                    .formatted(rounds, counted.toSeconds(), warmUp.toSeconds()));
        }
    }

    /** The warm-up before each work: none where none is asked for. */
    Duration warmUpOfWork() {
        return warmUp.compareTo(WARM_UP_OF_WORK) < 0 ? warmUp : WARM_UP_OF_WORK;
    }
}
