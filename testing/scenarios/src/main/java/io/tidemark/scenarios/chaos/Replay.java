package io.tidemark.scenarios.chaos;

import io.tidemark.scenarios.traffic.Traffic;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * What the replaying group has received during one fault and its recovery, and the verdict on that.
 *
 * @param expected the number of messages that a reset has asked for, or 0 if the fault had no reset
 * @param deliveries the ids of the messages, in the order of their arrival
 * @param isReportedLost whether a cause or a notice has told the operator that the reset was lost
 * @param mayRunTwice whether the master's term ended before Tidemark had learned that the consumer had moved on
 */
record Replay(int expected, List<Long> deliveries, boolean isReportedLost, boolean mayRunTwice) {
    /** Returns the messages that have arrived, under names that are the same at both sites. */
    Set<String> bodies() {
        return deliveries.stream().map(id -> "replayed " + id).collect(Collectors.toSet());
    }

    List<String> violations() {
        if (expected == 0) {
            return deliveries.isEmpty()
                    ? List.of()
                    : List.of(deliveries.size() + " messages were replayed without a reset");
        }
        List<String> violations = new ArrayList<>();
        int missing = expected - bodies().size();
        if (missing > 0 && !isReportedLost) {
            violations.add(missing + " messages of the replay did not arrive, and nothing reports that");
        }
        if (runs() > (mayRunTwice ? 2 : 1)) {
            violations.add("the replay began " + runs() + " times");
        }
        return violations;
    }

    String summary() {
        return "the replay got %d of %d, %d repeated%s%s"
                .formatted(
                        bodies().size(),
                        expected,
                        deliveries.size() - bodies().size(),
                        isReportedLost ? ", reported as lost" : "",
                        mayRunTwice ? ", unconfirmed at the fault" : "");
    }

    /** Counts the deliveries of each queue's first message. A consumer that merely resumes at an older commit repeats later ones. */
    private int runs() {
        return LongStream.range(0, Traffic.QUEUES)
                .mapToInt(id -> Collections.frequency(deliveries, id))
                .max()
                .orElseThrow();
    }
}
