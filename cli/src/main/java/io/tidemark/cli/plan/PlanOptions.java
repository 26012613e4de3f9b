package io.tidemark.cli.plan;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.offset.RowKey;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every command that changes something: it shows what it would do, and does nothing until it is told to. */
public final class PlanOptions {

    private static final List<String> COLUMNS =
            List.of("broker", "topic", "group", "queueId", "from", "to", "difference", "backwards");

    /** How many rows people are shown; programs get all. */
    private static final int ROWS_MAX = 1_000;

    @Mixin
    private final OutputOption output = new OutputOption();

    @Option(names = "--execute", description = "Do it. Without this, only what would be done is shown.")
    private boolean execute;

    /** Shows a plan; whether to carry it out. */
    public boolean approves(Terminal terminal, ChangePlan plan) throws IOException {
        show(terminal, plan, plan.moves());
        return !plan.isEmpty() && approves(terminal);
    }

    /**
     * Shows a plan.
     *
     * @param forPeople the moves that people are shown; programs get all
     */
    public void show(Terminal terminal, ChangePlan plan, List<PlannedMove> forPeople) throws IOException {
        List<PlannedMove> shown = output.forPeople() ? forPeople : plan.moves();
        boolean cut = output.forPeople() && shown.size() > ROWS_MAX;
        if (!shown.isEmpty() || !output.forPeople()) {
            print(terminal, cut ? shown.subList(0, ROWS_MAX) : shown);
        }
        if (cut) {
            terminal.say(String.format(
                    Locale.ROOT, "and %,d more, which --output csv or json shows.", shown.size() - ROWS_MAX));
        }
        terminal.say(plan.summary() + ".");
        if (plan.isEmpty()) {
            terminal.say("There is nothing to change.");
        }
    }

    /**
     * Whether nothing speaks against the plan that was shown. What does is said as long as it is a plan only.
     *
     * @param objection what speaks against it and what to do about it, or ""
     * @param nothing what was changed so far: "Nothing", or "Nothing else" beside what was told before
     * @throws CommandFailedException with the objection, when the command was told to carry the plan out
     */
    public boolean admits(Terminal terminal, String objection, String nothing) throws CommandFailedException {
        if (objection.isEmpty()) {
            return true;
        }
        if (execute) {
            throw new CommandFailedException(ExitCode.FAILED, nothing + " was changed: " + objection);
        }
        terminal.say(nothing + " was changed: this is the plan. With --execute it will be refused: " + objection);
        return false;
    }

    /** Whether to carry out the plan that was shown; says it when not. */
    public boolean approves(Terminal terminal) {
        if (!execute) {
            terminal.say("Nothing was changed: this is the plan. Add --execute to carry it out.");
        }
        return execute;
    }

    /** Whether the command was told to carry its plan out. */
    public boolean execute() {
        return execute;
    }

    /** How a plan is printed that is not about positions. */
    public OutputOption output() {
        return output;
    }

    private void print(Terminal terminal, List<PlannedMove> moves) throws IOException {
        try (RowPrinter rows = output.rows(terminal, COLUMNS)) {
            for (PlannedMove move : moves) {
                String row = move.key().row();
                rows.row(
                        RowKey.broker(row),
                        RowKey.topic(row),
                        RowKey.group(row),
                        move.key().queueId(),
                        move.from(),
                        move.to(),
                        move.difference(),
                        move.isBackwards());
            }
        }
    }
}
