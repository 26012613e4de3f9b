package io.tidemark.cli.offset;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.core.text.Words;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Option;

/** The option that names queues of a topic. */
final class QueueOption {

    @Option(
            names = {"-q", "--queue"},
            split = ",",
            paramLabel = "N",
            converter = QueueRange.Converter.class,
            description = "Queue ids and ranges: 0,1,2 or 0-3,8")
    private List<QueueRange> queues = List.of();

    /** Returns the distinct queue ids in the order given; empty without {@code --queue}. */
    Set<Integer> queues() {
        return queues.stream()
                .flatMap(range ->
                        IntStream.rangeClosed(range.first(), range.last()).boxed())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Fails when a plan leaves out one of the named queues. */
    void requireEachIn(ChangePlan plan) throws CommandFailedException {
        Set<Integer> missing = queues();
        plan.moves().forEach(move -> missing.remove(move.key().queueId()));
        if (!missing.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "the plan has no position for --queue "
                            + Words.some(missing.stream().map(String::valueOf).toList())
                            + ". Nothing was changed. 'tidemark groups describe' lists a group's queues.");
        }
    }

    /** Fails when queues are named without their topic. */
    void requireTopic(NameOptions names) {
        names.require(queues.isEmpty() || names.topic().isPresent(), "--queue needs --topic");
    }
}
