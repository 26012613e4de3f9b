package io.tidemark.cli.plan;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.time.Durations;
import io.tidemark.client.GroupFilter;
import io.tidemark.client.GroupLag;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.spelling.GroupPattern;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options that select several groups, by name and by idle time. */
public final class GroupSelection {
    @Option(
            names = "--match",
            split = ",",
            paramLabel = "PATTERN",
            converter = PatternConverter.class,
            description =
                    "Only groups with such a name. * stands for any text, and ? for one character: --match 'test-*'.")
    private List<GroupPattern> patterns = List.of();

    @Option(
            names = "--idle",
            paramLabel = "DURATION",
            converter = Durations.Converter.class,
            description = "Only groups in which no offset has moved for this long, such as 30m or 7d.")
    private @Nullable Duration idle;

    public boolean isGiven() {
        return !patterns.isEmpty() || idle != null;
    }

    /** Lists the selected groups among those that pass a filter. */
    public List<GroupLag> list(TidemarkClient client, GroupFilter filter) throws TidemarkException {
        return client.lag().groups(idle == null ? filter : filter.idleFor(idle)).stream()
                .filter(group -> patterns.isEmpty()
                        || GroupPattern.anyMatches(patterns, group.summary().group()))
                .toList();
    }

    /**
     * Lists the selected groups for a change.
     *
     * @throws CommandFailedException if there is none
     */
    public List<GroupLag> require(TidemarkClient client) throws TidemarkException, CommandFailedException {
        List<GroupLag> groups = list(client, GroupFilter.all());
        if (groups.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "no group matches. 'tidemark groups list' shows the groups, and when each last moved. A pattern"
                            + " covers the whole name, and case matters.");
        }
        return groups;
    }

    static final class PatternConverter implements ITypeConverter<GroupPattern> {
        @Override
        public GroupPattern convert(String text) {
            try {
                return new GroupPattern(text.strip());
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
