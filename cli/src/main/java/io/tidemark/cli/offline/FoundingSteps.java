package io.tidemark.cli.offline;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.core.founding.ClusterFounder;
import io.tidemark.core.founding.Founding;
import io.tidemark.core.founding.FoundingPlan;
import io.tidemark.core.founding.FoundingPlan.Standing;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What the commands that found a cluster have in common: which node, the plan, and what follows. */
final class FoundingSteps {

    private static final List<String> COLUMNS =
            List.of("node", "directory", "clusterId", "index", "term", "time", "positions", "tableHash");

    @Option(
            names = "--config",
            required = true,
            paramLabel = "FILE",
            description = "The settings file of the node, which has to be stopped, on its own host.")
    private String config = "";

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    /** Prepares a founding on a node. */
    interface Preparation {
        Founding prepare(ClusterFounder founder, String settings, boolean execute) throws IOException;
    }

    /** Says what the plan means, and what else has to be agreed to. */
    interface Condition {

        /** Why the command line as it stands is not enough to carry the plan out, or "". */
        String missing(FoundingPlan plan);
    }

    /** Shows what would be founded with, and founds if that is wanted; the exit code. */
    int take(Terminal terminal, Preparation preparation, Condition condition)
            throws IOException, CommandFailedException {
        ClusterFounder founder = NodeClasses.find(ClusterFounder.class, "what makes a node's files");
        try (Founding founding = preparation.prepare(founder, config, plans.execute())) {
            FoundingPlan plan = founding.plan();
            if (plan.finished()) {
                terminal.say(
                        "An earlier founding had been interrupted in " + plan.directory() + ". It is finished now.");
            }
            print(terminal, plan);
            if (plan.standing() == Standing.FOUNDED) {
                terminal.say(plan.node() + " is the only voter of a cluster with these offsets already: start it.");
                return ExitCode.DONE;
            }
            String objection = plan.objection().isEmpty() ? condition.missing(plan) : plan.objection();
            String nothing = plan.finished() ? "Nothing else" : "Nothing";
            if (plans.admits(terminal, objection, nothing) && plans.approves(terminal)) {
                String clusterId = founding.carryOut();
                terminal.say("Founded cluster " + clusterId + " with "
                        + ChangePlan.count(plan.positions(), "position") + ", read them back and found the table hash "
                        + plan.tableHash() + ".");
                terminal.say(
                        "Start " + plan.node() + ", which leads it alone. Then take in the others, each with an empty"
                                + " directory: 'tidemark member add' and 'tidemark member promote'.");
            }
            return ExitCode.DONE;
        }
    }

    private void print(Terminal terminal, FoundingPlan plan) throws IOException {
        try (RowPrinter rows = plans.output().rows(terminal, COLUMNS)) {
            rows.row(
                    plan.node(),
                    plan.directory(),
                    plan.clusterId(),
                    plan.index(),
                    plan.term(),
                    Instant.ofEpochMilli(plan.timeMillis()).toString(),
                    plan.positions(),
                    plan.tableHash());
        }
    }
}
