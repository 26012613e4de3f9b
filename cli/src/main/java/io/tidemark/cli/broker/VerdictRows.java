package io.tidemark.cli.broker;

import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.time.Durations;
import io.tidemark.core.protocol.verdict.BrokerCheck;
import io.tidemark.core.protocol.verdict.BrokerVerdict;
import io.tidemark.core.protocol.verdict.BrokerVerdict.Member;
import io.tidemark.core.protocol.verdict.Stake;
import io.tidemark.core.protocol.verdict.Uncovered;
import io.tidemark.core.protocol.verdict.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.LongFunction;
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
                printText(terminal, brokers.get(i));
                if (!brokers.get(i).verdict().members().isEmpty()) {
                    terminal.out().println();
                    printMembers(terminal, output, brokers.get(i).verdict().members());
                }
            }
            if (brokers.stream().anyMatch(check -> check.stake() != null || hasFigure(check.verdict()))) {
                terminal.say(
                        "The repeats count consumers that restart or rebalance. A consumer that keeps its queues continues from its own memory.");
            }
        } else if (output.format() == OutputFormat.json) {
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
        boolean hasMaster = members.stream().anyMatch(member -> isMaster(member) && isReporting(member));
        try (RowPrinter rows = output.rows(terminal, MEMBER_COLUMNS)) {
            for (Member member : members) {
                List<@Nullable Object> cells = cells(member);
                // After a failover, the previous master's last report still names it as the master.
                if (output.forPeople() && hasMaster && isMaster(member) && !isReporting(member)) {
                    cells.set(MEMBER_COLUMNS.indexOf("role"), "former master");
                }
                if (output.forPeople() && member.kind().equals("observing")) {
                    cells.set(MEMBER_COLUMNS.indexOf("memberVerdict"), "OBSERVING");
                }
                rows.row(cells.toArray());
            }
        }
    }

    private static boolean isMaster(Member member) {
        return member.role().equals("master");
    }

    private static boolean isReporting(Member member) {
        return member.state().equals("reporting");
    }

    private static void printCsv(Terminal terminal, OutputOption output, List<BrokerCheck> brokers) throws IOException {
        List<String> more = Stream.of(UncoveredText.COLUMNS, List.of("wouldBeProtected"), StakeCells.COLUMNS)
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
                    cells.addAll(UncoveredText.cells(check.uncovered()));
                    cells.add(check.wouldBeProtected());
                    cells.addAll(StakeCells.of(check.stake()));
                    rows.row(cells.toArray());
                }
            }
        }
    }

    /** Returns a verdict as people read it. */
    static String word(BrokerCheck check) {
        if (check.verdict().kind().equals(BrokerCheck.NOT_COVERED)) {
            return "NOT COVERED";
        }
        return check.wouldBeProtected() && check.verdict().verdict() != Verdict.PROTECTED
                ? "OBSERVING"
                : check.verdict().verdict().name();
    }

    private static void printText(Terminal terminal, BrokerCheck check) {
        BrokerVerdict broker = check.verdict();
        List<Uncovered> uncovered = check.uncovered();
        terminal.out()
                .println(new FreeText(broker.broker()) + ": " + terminal.coloured(word(check))
                        + (word(check).equals("OBSERVING") ? " (UNPROTECTED until it runs in full mode)" : "")
                        + (uncovered.isEmpty() ? "" : ", with " + ChangePlan.count(uncovered.size(), "exception")));
        printCause(terminal, broker.cause(), broker.remedy());
        for (Member member : broker.members()) {
            if (member.verdict() != Verdict.PROTECTED
                    && !broker.cause().startsWith(member.cause())
                    && !member.kind().equals("observing")) {
                printCause(terminal, member.cause(), member.remedy());
            }
        }
        if (!broker.skippedGroups().isEmpty()) {
            terminal.paragraph(
                    2,
                    "Groups that Tidemark cannot store, and does not protect: "
                            + String.join(", ", broker.skippedGroups()));
        }
        printRepeats(terminal, check);
        for (Uncovered each : uncovered) {
            terminal.paragraph(
                    2, (each.concernsSettings() ? "Risk: " : "Not covered: ") + UncoveredText.describe(each));
            terminal.paragraph(4, "Remedy: " + each.remedy());
        }
    }

    private static void printRepeats(Terminal terminal, BrokerCheck check) {
        BrokerVerdict broker = check.verdict();
        Stake stake = check.stake();
        String mode = broker.members().stream().anyMatch(member -> member.mode().equals("observe"))
                ? " (with tidemarkMode=full)"
                : "";
        if (stake != null) {
            terminal.paragraph(
                    2,
                    String.format(
                            Locale.ROOT,
                            "In the last %s, a %s would have repeated a mean of %s and a peak of %,d without Tidemark. With it%s, the mean is %,d and the peak %,d.",
                            Durations.format(Duration.ofMillis(stake.periodMillis())),
                            broker.judgedBy(),
                            ChangePlan.count(stake.meanWithout(), "message"),
                            stake.peakWithout(),
                            mode,
                            stake.meanWith(),
                            stake.peakWith()));
        }
        if (hasFigure(broker)) {
            terminal.paragraph(
                    2,
                    String.format(
                            Locale.ROOT,
                            "A %s now would repeat about %s without Tidemark, and %,d with it%s%s.",
                            broker.judgedBy(),
                            ChangePlan.count(broker.repeatsWithout(), "message"),
                            broker.repeatsWith(),
                            mode,
                            UncoveredText.besideFigure(check.uncovered().stream()
                                    .filter(each -> !each.concernsSettings())
                                    .toList())));
        }
    }

    private static void printCause(Terminal terminal, String cause, String remedy) {
        terminal.paragraph(2, cause);
        if (!remedy.isEmpty()) {
            terminal.paragraph(2, "Remedy: " + remedy);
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
