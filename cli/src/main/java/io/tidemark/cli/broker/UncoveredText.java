package io.tidemark.cli.broker;

import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.core.protocol.verdict.Uncovered;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Words the exceptions to a verdict, for text and CSV. */
final class UncoveredText {
    static final List<String> COLUMNS = List.of("uncoveredKinds", "uncoveredRepeats", "uncovered");

    private UncoveredText() {}

    /** Returns the cells of {@link #COLUMNS}. */
    static List<@Nullable Object> cells(List<Uncovered> uncovered) {
        return Arrays.<@Nullable Object>asList(
                join(uncovered, Uncovered::kind, "; "),
                uncovered.stream().allMatch(each -> each.repeats() >= 0)
                        ? (Long)
                                uncovered.stream().mapToLong(Uncovered::repeats).sum()
                        : null,
                join(uncovered, each -> describe(each) + " Remedy: " + each.remedy(), " | "));
    }

    /** Returns the description with the groups, or else the members. The result has users' names. */
    static String describe(Uncovered uncovered) {
        List<String> groups = uncovered.groups();
        if (uncovered.groupCount() == 0) {
            return uncovered.description()
                    + (uncovered.members().isEmpty() ? "" : " On " + String.join(", ", uncovered.members()) + ".");
        }
        long more = uncovered.groupCount() - groups.size();
        String names = String.join(", ", groups) + (more > 0 ? String.format(Locale.ROOT, " and %,d more", more) : "");
        return uncovered.description() + " " + ChangePlan.count(uncovered.groupCount(), "group")
                + (groups.isEmpty() ? "" : ": " + names) + ".";
    }

    /** Returns the words that follow the repeats with Tidemark, so that they do not read as the whole. */
    static String besideFigure(List<Uncovered> uncovered) {
        return uncovered.stream()
                .filter(each -> each.kind().equals(Uncovered.LATE_COMMITS))
                .findFirst()
                .map(late -> ", plus "
                        + (late.repeats() > 0
                                ? String.format(Locale.ROOT, "up to %,d", late.repeats())
                                : "the messages")
                        + " that pull consumers have not committed"
                        + (uncovered.size() > 1 ? ", and not counting the other exceptions" : ""))
                .orElse(uncovered.isEmpty() ? "" : ", not counting the exceptions");
    }

    private static FreeText join(List<Uncovered> uncovered, Function<Uncovered, String> part, String separator) {
        return new FreeText(uncovered.stream().map(part).collect(Collectors.joining(separator)));
    }
}
