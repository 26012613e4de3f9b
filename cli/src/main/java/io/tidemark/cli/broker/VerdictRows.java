package io.tidemark.cli.broker;

import io.tidemark.advice.Fix;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.BrokerVerdict.Member;
import io.tidemark.core.protocol.verdict.Uncovered;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints verdicts for programs: as a JSON object per broker, or as a CSV row per member. */
final class VerdictRows {
    private static final List<String> BROKER_COLUMNS = List.of(
            "broker",
            "verdict",
            "kind",
            "cause",
            "remedy",
            "judgedBy",
            "observing",
            "repeatsWithout",
            "repeatsWith",
            "skippedGroups");
    private static final List<String> MEMBER_COLUMNS = List.of(
            "role", "address", "state", "mode", "pluginVersion", "rocketMqVersion", "behindMillis", "memberVerdict");

    private VerdictRows() {}

    static void print(Terminal terminal, OutputOption output, List<BrokerCheck> brokers) throws IOException {
        if (output.format() == OutputFormat.json) {
            try (RowPrinter rows = output.rows(
                    terminal, columns(List.of("members"), List.of("uncovered", "wouldBeProtected", "stake")))) {
                for (BrokerCheck check : brokers) {
                    BrokerVerdict broker = check.verdict();
                    List<@Nullable Object> cells = cells(broker, broker.skippedGroups(), Long::valueOf);
                    cells.add(broker.members());
                    cells.add(check.uncovered());
                    cells.add(check.wouldBeProtected());
                    cells.add(check.stake());
                    rows.row(cells.toArray());
                }
            }
        } else {
            printCsv(terminal, output, brokers);
        }
    }

    static void printMembers(Terminal terminal, OutputOption output, List<Member> members) throws IOException {

        try (RowPrinter rows = output.rows(terminal, MEMBER_COLUMNS)) {
            for (Member member : members) {
                rows.row(cells(member).toArray());
            }
        }
    }

    private static void printCsv(Terminal terminal, OutputOption output, List<BrokerCheck> brokers) throws IOException {
        List<String> more = Stream.of(
                        List.of("uncoveredKinds", "uncoveredRepeats", "uncovered", "wouldBeProtected"),
                        StakeCells.COLUMNS)
                .flatMap(List::stream)
                .toList();
        try (RowPrinter rows = output.rows(terminal, columns(MEMBER_COLUMNS, more))) {
            for (BrokerCheck check : brokers) {
                BrokerVerdict broker = check.verdict();
                List<List<@Nullable Object>> members = broker.members().isEmpty()
                        ? List.of(Arrays.asList(new @Nullable Object[MEMBER_COLUMNS.size()]))
                        : broker.members().stream().map(VerdictRows::cells).toList();
                for (List<@Nullable Object> member : members) {
                    List<@Nullable Object> cells = cells(
                            broker,
                            new FreeText(String.join("; ", broker.skippedGroups())),
                            repeats -> repeats < 0 ? null : (Long) repeats);
                    cells.addAll(member);
                    cells.addAll(uncoveredCells(check.uncovered()));
                    cells.add(check.wouldBeProtected());
                    cells.addAll(StakeCells.of(check.stake()));
                    rows.row(cells.toArray());
                }
            }
        }
    }

    private static List<@Nullable Object> uncoveredCells(List<Uncovered> uncovered) {
        return Arrays.<@Nullable Object>asList(
                new FreeText(uncovered.stream().map(Uncovered::kind).collect(Collectors.joining("; "))),
                uncovered.stream().allMatch(each -> each.repeats() >= 0)
                        ? (Long)
                                uncovered.stream().mapToLong(Uncovered::repeats).sum()
                        : null,
                new FreeText(uncovered.stream()
                        .map(each -> Fix.describe(each) + " Remedy: " + each.remedy())
                        .collect(Collectors.joining(" | "))));
    }

    private static List<String> columns(List<String> ofMembers, List<String> ofExceptions) {
        return Stream.of(BROKER_COLUMNS, ofMembers, ofExceptions)
                .flatMap(List::stream)
                .toList();
    }

    private static List<@Nullable Object> cells(
            BrokerVerdict broker, Object skippedGroups, LongFunction<@Nullable Long> repeats) {
        return new ArrayList<>(Arrays.<@Nullable Object>asList(
                broker.broker(),
                broker.verdict().name(),
                new FreeText(broker.kind()),
                new FreeText(broker.cause()),
                new FreeText(broker.remedy()),
                broker.judgedBy(),
                broker.observing(),
                repeats.apply(broker.repeatsWithout()),
                repeats.apply(broker.repeatsWith()),
                skippedGroups));
    }

    private static List<@Nullable Object> cells(Member member) {
        return Arrays.<@Nullable Object>asList(
                new FreeText(member.role()),
                new FreeText(member.address()),
                member.state(),
                new FreeText(member.mode()),
                new FreeText(member.pluginVersion()),
                new FreeText(member.rocketMqVersion()),
                member.behindMillis() < 0 ? null : (Long) member.behindMillis(),
                member.verdict().name());
    }
}
