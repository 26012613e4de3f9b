package io.tidemark.cli.offline;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.table.stopped.BootstrapPlan;
import io.tidemark.table.stopped.BootstrapPlan.Standing;
import io.tidemark.table.stopped.OfflineBootstrap;
import io.tidemark.table.stopped.OfflineBootstrapper;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The steps shared by the commands that bootstrap a cluster: select the node, print the plan, execute it. */
final class BootstrapSteps {

    private static final List<String> COLUMNS =
            List.of("node", "directory", "clusterId", "index", "term", "time", "positions", "tableHash");

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The node's settings file, unless all its settings are in the environment."
                    + " Stop the node and run the command on its host.")
    private String config = "";

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    /** Prepares the bootstrap on a node. */
    interface Preparation {
        OfflineBootstrap prepare(OfflineBootstrapper bootstrapper, String settings, boolean execute) throws IOException;
    }

    /** Explains the plan and checks that the user has given the options that it requires. */
    interface Condition {

        /** Returns why the given options do not permit the plan, or "". */
        String missing(BootstrapPlan plan) throws IOException;
    }

    /** Adds files to the directory of a bootstrapped node, while the directory is still locked. */
    interface Completion {
        void complete(BootstrapPlan plan) throws IOException, CommandFailedException;
    }

    /** Prints the plan, bootstraps the cluster if requested, and returns the exit code. */
    int take(Terminal terminal, Preparation preparation, Condition condition, Completion completion)
            throws IOException, CommandFailedException {
        if (config.isEmpty() && !terminal.environment().containsKey("TIDEMARK_NODE_ID")) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    "--config is missing, and TIDEMARK_NODE_ID is not set. Name the node's settings file.");
        }
        OfflineBootstrapper bootstrapper = NodeClasses.find(OfflineBootstrapper.class, "the bootstrap code");
        try (OfflineBootstrap bootstrap = preparation.prepare(bootstrapper, config, plans.execute())) {
            BootstrapPlan plan = bootstrap.plan();
            if (plan.finished()) {
                terminal.say("An earlier bootstrap was interrupted in " + plan.directory() + ". It is finished now.");
            }
            print(terminal, plan);
            if (plan.standing() == Standing.FOUNDED) {
                if (plans.execute()) {
                    completion.complete(plan);
                }
                terminal.say(plan.node() + " is already the only voter of a cluster with these offsets: start it.");
                return ExitCode.DONE;
            }
            String objection = plan.objection().isEmpty() ? condition.missing(plan) : plan.objection();
            String nothing = plan.finished() ? "Nothing else" : "Nothing";
            PlanOptions.requireNo(objection, nothing);
            if (plans.approves(terminal)) {
                String clusterId = bootstrap.carryOut(reason.text());
                plans.result().applied();
                terminal.say("Bootstrapped cluster " + clusterId + " with "
                        + ChangePlan.count(plan.positions(), "position") + " and verified the table hash "
                        + plan.tableHash() + ".");
                completion.complete(plan);
                terminal.say("Start " + plan.node()
                        + ", the only voter. Then add the other nodes, each with an empty directory: "
                        + "'tidemark member add' and 'tidemark member promote'.");
            }
            return ExitCode.DONE;
        }
    }

    private void print(Terminal terminal, BootstrapPlan plan) throws IOException {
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
