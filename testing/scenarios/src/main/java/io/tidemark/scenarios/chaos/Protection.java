package io.tidemark.scenarios.chaos;

import io.tidemark.scenarios.run.TakeoverRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

/**
 * What Tidemark has reported about one fault. {@link Outcome} has what the clients have seen.
 *
 * @param newMaster the master's address, if another process is master than before the fault
 * @param recovery the time from the site's healing until the verdict was PROTECTED
 */
record Protection(Optional<String> newMaster, List<TakeoverRecord> records, Duration recovery, Set<Cause> causes) {

    /** Returns the broken promises. */
    List<String> violations() {
        List<String> violations = new ArrayList<>();
        if (newMaster.isPresent()
                && records.stream().noneMatch(record -> record.to().equals(newMaster.get()))) {
            violations.add("no record of the takeover by " + newMaster.get());
        }
        for (TakeoverRecord record : records) {
            if (!record.outcome().equals("protected") && causes.stream().noneMatch(cause -> cause.explains(record))) {
                violations.add("unexpected outcome " + record.outcome());
            }
        }
        return violations;
    }

    /** Returns the records, the recovery and the violations in one line. */
    String summary() {
        StringJoiner line = new StringJoiner("; ");
        records.forEach(record -> line.add(record.toString()));
        line.add("PROTECTED after " + recovery.toSeconds() + " s");
        violations().forEach(line::add);
        return line.toString();
    }
}
