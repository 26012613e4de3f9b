package io.tidemark.cli.plan;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.OutputFormat;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.RowKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of every command that makes a change. Such a command is a dry run without {@code --execute}. */
public final class PlanOptions {

    private static final List<String> COLUMNS =
            List.of("broker", "topic", "group", "queueId", "from", "to", "difference", "backwards");

    /** Maximum number of rows in a table. JSON and CSV output is not limited. */
    private static final int ROWS_MAX = 1_000;

    @Mixin
    private final OutputOption output = new OutputOption();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    private final ChangeResult result = new ChangeResult();

    private boolean execute;
    private boolean dryRun;

    @Option(
            names = "--execute",
            description = "Apply the change. Without this option, only the plan is shown (dry run).")
    void setExecute(boolean given) {
        execute = given;
        if (given) {
            output.redirectJson(result::deferring);
        }
        requireOneMode();
    }

    @Option(names = "--dry-run", description = "Only show the plan. This is the default.")
    void setDryRun(boolean given) {
        dryRun = given;
        requireOneMode();
    }

    private void requireOneMode() {
        if (execute && dryRun) {
            throw new ParameterException(spec.commandLine(), "--dry-run and --execute are mutually exclusive");
        }
    }

    /** Prints a plan and returns whether to execute it. Handles its brokers' objection like {@link #requireNo}. */
    public boolean approves(Terminal terminal, ChangePlan plan, AffectedBrokers brokers)
            throws IOException, CommandFailedException {
        show(terminal, plan, plan.moves());
        requireNo(brokers.objection(), "Nothing");
        return !plan.isEmpty() && approves(terminal);
    }

    /**
     * Shows a plan.
     *
     * @param forPeople the moves to show in a table; JSON and CSV output has all moves
     */
    public void show(Terminal terminal, ChangePlan plan, List<PlannedMove> forPeople) throws IOException {
        show(terminal, plan, forPeople, List.of());
    }

    /** Replaces the moves of a plan that is printed only when the command ends. */
    public void correct(Terminal terminal, List<PlannedMove> moves) throws IOException {
        if (execute && output.format() == OutputFormat.json) {
            print(terminal, moves, List.of());
        }
    }

    /** An additional column of a plan, with the function that returns a move's cell. */
    public record Column(String name, Function<PlannedMove, @Nullable Object> cell) {}

    /** Shows a plan with additional columns. */
    public void show(Terminal terminal, ChangePlan plan, List<PlannedMove> forPeople, List<Column> more)
            throws IOException {
        List<PlannedMove> shown = output.forPeople() ? forPeople : plan.moves();
        boolean cut = output.forPeople() && shown.size() > ROWS_MAX;
        if (!shown.isEmpty() || !output.forPeople()) {
            print(terminal, cut ? shown.subList(0, ROWS_MAX) : shown, more);
        }
        if (cut) {
            terminal.say(String.format(
                    Locale.ROOT, "and %,d more, which --output csv or json shows.", shown.size() - ROWS_MAX));
        }
        terminal.say(
                plan.summary() + "." + plan.effectOnMessages().map(" "::concat).orElse("")
                        + (plan.isEmpty() ? " There is nothing to change." : ""));
    }

    /**
     * Fails if the plan has an objection, also in a dry run, so that a script's dry run passes only if its change would.
     *
     * @param objection why the plan cannot be executed and the remedy, or ""
     * @param nothing the message's subject: "Nothing", or "Nothing else" if a change was already reported
     */
    public static void requireNo(String objection, String nothing) throws CommandFailedException {
        if (!objection.isEmpty()) {
            throw new CommandFailedException(ExitCode.FAILED, nothing + " was changed: " + objection);
        }
    }

    /** Returns whether to execute the printed plan, and prints a notice in a dry run. */
    public boolean approves(Terminal terminal) {
        if (!execute) {
            terminal.say("Nothing was changed: this is the plan. Add --execute to carry it out.");
        }
        return execute;
    }

    /** Returns whether {@code --execute} was given. */
    public boolean execute() {
        return execute;
    }

    /** Returns the output option, for plans that do not list positions. */
    public OutputOption output() {
        return output;
    }

    /** Returns where the command records what has become of its change. */
    public ChangeResult result() {
        return result;
    }

    /** Completes the output of a command that has ended, also by a failure, and returns its final exit code. */
    public static int finish(CommandSpec command, Terminal terminal, int exitCode) throws IOException {
        if (command.userObject() instanceof PlanOptions plans) {
            return plans.result.finish(terminal, plans.output.format() == OutputFormat.json, exitCode);
        }
        int code = exitCode;
        for (CommandSpec mixin : command.mixins().values()) {
            code = finish(mixin, terminal, code);
        }
        return code;
    }

    private void print(Terminal terminal, List<PlannedMove> moves, List<Column> more) throws IOException {
        List<String> columns =
                Stream.concat(COLUMNS.stream(), more.stream().map(Column::name)).toList();
        if (execute && output.format() == OutputFormat.json) {
            // The cells of a large import would not fit into the heap all at once.
            result.defer(columns, moves.stream().map(move -> new ChangeResult.Row(move.key(), cells(move, more))));
            return;
        }
        try (RowPrinter rows = output.rows(terminal, columns)) {
            for (PlannedMove move : moves) {
                rows.row(cells(move, more).toArray());
            }
        }
    }

    private static List<@Nullable Object> cells(PlannedMove move, List<Column> more) {
        String row = move.key().row();
        List<@Nullable Object> cells = new ArrayList<>(Arrays.<@Nullable Object>asList(
                RowKey.broker(row),
                RowKey.topic(row),
                RowKey.group(row),
                move.key().queueId(),
                move.from(),
                move.to(),
                move.difference(),
                move.isBackwards()));
        more.forEach(column -> cells.add(column.cell().apply(move)));
        return cells;
    }
}
