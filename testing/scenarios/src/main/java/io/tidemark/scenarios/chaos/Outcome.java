package io.tidemark.scenarios.chaos;

import io.tidemark.scenarios.rocketmq.PluginWarning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/** The observations during one fault and its recovery, and the verdict on them. */
record Outcome(Ledger.Counts counts, List<Query> queries, List<PluginWarning> warnings, Set<Cause> causes) {

    /** The offset that a broker has returned for a group whose last acknowledged commit is known. */
    record Query(String group, long committed, Optional<Long> returned) {
        boolean isExact() {
            return returned.equals(Optional.of(committed));
        }
    }

    /** Returns the broken promises. The fault has passed if there are none. */
    List<String> violations() {
        List<String> violations = new ArrayList<>();
        if (counts.skipped() > 0) {
            violations.add(counts.skipped() + " messages were skipped");
        }
        if (counts.excess() > 0) {
            violations.add(counts.excess() + " repeats were of protected messages");
        }
        queries.stream()
                .filter(query -> !query.isExact())
                .distinct()
                .forEach(query -> violations.add("the group %s committed %d, but resumed at %s"
                        .formatted(
                                query.group(),
                                query.committed(),
                                query.returned().map(String::valueOf).orElse("no offset"))));
        warnings.stream()
                .filter(warning -> causes.stream().noneMatch(cause -> cause.explains(warning)))
                .map(warning -> "unexpected " + warning.kind())
                .distinct()
                .forEach(violations::add);
        return violations;
    }

    /** Returns the kinds of the warnings that have a cause. */
    List<String> expectedWarnings() {
        return warnings.stream()
                .filter(warning -> causes.stream().anyMatch(cause -> cause.explains(warning)))
                .map(PluginWarning::kind)
                .distinct()
                .toList();
    }

    /** Returns the figures, the warnings and the violations in one line. */
    String summary() {
        StringJoiner line = new StringJoiner("; ");
        line.add("%d delivered, %d repeated".formatted(counts.delivered(), counts.repeated()));
        expectedWarnings().forEach(kind -> line.add("expected " + kind));
        violations().forEach(line::add);
        return line.toString();
    }
}
