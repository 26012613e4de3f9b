package io.tidemark.cli.broker;

import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.BrokerVerdict.Member;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.core.protocol.verdict.Verdict;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints verdicts: as a block of text per broker, as a JSON object per broker, or as a CSV row per member. */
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
        if (output.forPeople()) {
            for (int i = 0; i < brokers.size(); i++) {
                terminal.out().print(i == 0 ? "" : System.lineSeparator());
                printText(terminal.out(), brokers.get(i));
                printMembers(terminal, output, brokers.get(i).verdict().members());
            }
            if (brokers.stream().map(BrokerCheck::verdict).anyMatch(VerdictRows::hasFigure)) {
                terminal.say(
                        "The repeats count consumers that restart or rebalance. A consumer that keeps its queues continues from its own memory.");
            }
        } else if (output.format() == OutputFormat.json) {
            try (RowPrinter rows = output.rows(terminal, columns(List.of("members"), List.of("uncovered")))) {
                for (BrokerCheck check : brokers) {
                    BrokerVerdict broker = check.verdict();
                    List<@Nullable Object> cells = cells(broker, broker.skippedGroups());
                    cells.add(broker.members());
                    cells.add(check.uncovered());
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
        try (RowPrinter rows = output.rows(terminal, columns(MEMBER_COLUMNS, UncoveredText.COLUMNS))) {
            for (BrokerCheck check : brokers) {
                BrokerVerdict broker = check.verdict();
                for (Member member : broker.members()) {
                    List<@Nullable Object> cells =
                            cells(broker, new FreeText(String.join("; ", broker.skippedGroups())));
                    cells.addAll(cells(member));
                    cells.addAll(UncoveredText.cells(check.uncovered()));
                    rows.row(cells.toArray());
                }
            }
        }
    }

    private static void printText(PrintWriter out, BrokerCheck check) {
        BrokerVerdict broker = check.verdict();
        List<Uncovered> uncovered = check.uncovered();
        out.println(broker.broker() + ": " + broker.verdict()
                + (uncovered.isEmpty() ? "" : ", with " + ChangePlan.count(uncovered.size(), "exception")));
        printCause(out, broker.cause(), broker.remedy());
        for (Member member : broker.members()) {
            if (member.verdict() != Verdict.PROTECTED && !broker.cause().startsWith(member.cause())) {
                printCause(out, member.cause(), member.remedy());
            }
        }
        if (!broker.skippedGroups().isEmpty()) {
            out.println("  Groups that Tidemark cannot store, and does not protect: "
                    + new FreeText(String.join(", ", broker.skippedGroups())));
        }
        if (hasFigure(broker)) {
            out.printf(
                    Locale.ROOT,
                    "  A %s now would repeat about %s without Tidemark, and %,d with it%s%s.%n",
                    broker.judgedBy(),
                    ChangePlan.count(broker.repeatsWithout(), "message"),
                    broker.repeatsWith(),
                    broker.members().stream().anyMatch(member -> member.mode().equals("observe"))
                            ? " (with tidemarkMode=full)"
                            : "",
                    UncoveredText.besideFigure(uncovered));
        }
        for (Uncovered each : uncovered) {
            out.println("  Not covered: " + new FreeText(UncoveredText.describe(each)));
            out.println("    Remedy: " + new FreeText(each.remedy()));
        }
        out.println();
    }

    private static void printCause(PrintWriter out, String cause, String remedy) {
        out.println("  " + new FreeText(cause));
        if (!remedy.isEmpty()) {
            out.println("  Remedy: " + new FreeText(remedy));
        }
    }

    private static boolean hasFigure(BrokerVerdict broker) {
        return broker.repeatsWithout() >= 0 && broker.repeatsWith() >= 0;
    }

    private static List<String> columns(List<String> ofMembers, List<String> ofExceptions) {
        return Stream.of(BROKER_COLUMNS, ofMembers, ofExceptions)
                .flatMap(List::stream)
                .toList();
    }

    private static List<@Nullable Object> cells(BrokerVerdict broker, Object skippedGroups) {
        return new ArrayList<>(List.of(
                broker.broker(),
                broker.verdict().name(),
                new FreeText(broker.kind()),
                new FreeText(broker.cause()),
                new FreeText(broker.remedy()),
                broker.judgedBy(),
                broker.observing(),
                broker.repeatsWithout(),
                broker.repeatsWith(),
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
