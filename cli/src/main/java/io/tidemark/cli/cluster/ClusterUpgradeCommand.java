package io.tidemark.cli.cluster;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.client.StepAnswer;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.FormatLevelsBody;
import io.tidemark.core.protocol.FormatLevelsBody.Member;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code tidemark cluster upgrade}. */
@Command(
        name = "upgrade",
        description = {
            "Shows the cluster's format level, and raises it if all nodes support a higher one.",
            "Nodes of this release raise it themselves when they start, so there is nothing to do."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark cluster upgrade --execute --server 10.0.0.1:7911")
final class ClusterUpgradeCommand implements Callable<Integer> {

    private static final List<String> COLUMNS = List.of("name", "memberAs", "formatLevel", "formatLevelMax");

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    ClusterUpgradeCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        FormatLevelsBody levels =
                servers.askLeader(TidemarkConnection::formatLevels).orElseThrow();
        print(levels);
        int target =
                levels.members().stream().mapToInt(Member::formatLevelMax).max().orElse(0);
        if (target <= levels.formatLevel()) {
            terminal.say("The cluster is at format level " + levels.formatLevel()
                    + ", the highest that its nodes support. There is nothing to do.");
            return ExitCode.DONE;
        }
        terminal.say("The cluster is at format level " + levels.formatLevel() + ". At level " + target
                + ", its nodes cannot be rolled back to an older release.");
        PlanOptions.requireNo(objection(levels, target), "Nothing");
        if (!plans.approves(terminal)) {
            return ExitCode.DONE;
        }
        StepAnswer response = servers.askLeader(
                connection -> connection.withReason(reason.text()).upgradeCluster());
        terminal.say(response.remark());
        if (!response.done()) {
            return ExitCode.UNAVAILABLE;
        }
        plans.result().applied();
        return ExitCode.DONE;
    }

    private void print(FormatLevelsBody levels) throws IOException {
        try (RowPrinter rows = plans.output().rows(terminal, COLUMNS)) {
            for (Member member : levels.members()) {
                Integer highest = member.formatLevelMax() == 0 ? null : member.formatLevelMax();
                rows.row(member.name(), member.voter() ? "voter" : "learner", levels.formatLevel(), highest);
            }
        }
    }

    private static String objection(FormatLevelsBody levels, int target) {
        List<String> behind = levels.members().stream()
                .filter(member -> member.formatLevelMax() < target)
                .map(member -> member.name()
                        + (member.formatLevelMax() == 0
                                ? " does not respond"
                                : " supports only level " + member.formatLevelMax()))
                .toList();
        return behind.isEmpty() ? "" : String.join(" and ", behind) + ". Start every member on the new release first.";
    }
}
