package io.tidemark.cli.offset;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.file.ExportTarget;
import io.tidemark.cli.file.ExportedPositions;
import io.tidemark.cli.file.FileFormat;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.table.snapshot.RocketMqOffsetMerger;
import io.tidemark.table.snapshot.RocketMqOffsetMerger.Precedence;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark offsets export}. */
@Command(
        name = "export",
        description = {
            "Writes offsets to a file that 'offsets import' can read.",
            "Exports all offsets, or those of one group or broker. A large export is read in pages, "
                    + "each at its own revision. For the table at a single revision, use 'tidemark backup'."
        },
        footerHeading = "%nExample:%n",
        footer = {
            "  tidemark offsets export offsets.csv",
            "  tidemark offsets export merged.json --merge consumerOffset.json --group billing"
        })
final class OffsetsExportCommand implements Callable<Integer> {

    /** Maximum number of groups listed in a message. */
    private static final int GROUPS_NAMED_MAX = 100;

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(paramLabel = "FILE", description = "The file to write, or - for standard output.")
    private Path path = Path.of("");

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description =
                    "csv; rocketmq: a consumerOffset.json that holds one broker's offsets, for that broker; tidemark:"
                            + " a consumerOffset.json with a checksum and all brokers. Default: csv, or rocketmq with --merge.")
    private Optional<FileFormat> chosenFormat = Optional.empty();

    @Option(
            names = "--merge",
            paramLabel = "BROKER_FILE",
            description =
                    "Start from a stopped broker's consumerOffset.json and keep everything else in it. With"
                            + " --group, that group gets Tidemark's offsets. Without it, the broker's offsets stay, and only missing or held positions are written.")
    private Optional<Path> brokerFile = Optional.empty();

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description = "Export only this group's offsets.")
    private Optional<String> group = Optional.empty();

    @Option(
            names = {"-b", "--broker"},
            paramLabel = "BROKER",
            description = "Export only this broker's offsets. Default: all brokers, or the default broker for"
                    + " the rocketmq format.")
    private Optional<String> broker = Optional.empty();

    @Option(names = "--overwrite", description = "Replace an existing file.")
    private boolean overwrite;

    OffsetsExportCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        FileFormat format = chosenFormat.orElse(brokerFile.isPresent() ? FileFormat.rocketmq : FileFormat.csv);
        if (brokerFile.isPresent() && format != FileFormat.rocketmq) {
            throw new CommandFailedException(
                    ExitCode.USAGE, "--merge writes a RocketMQ broker's file. Remove --format " + format + ".");
        }
        ExportTarget target = new ExportTarget(path, overwrite, terminal);
        Optional<String> ofBroker = servers.brokerInPositions(broker);
        if (format == FileFormat.rocketmq) {
            ofBroker = Optional.of(ofBroker.orElse(""));
        }
        ExportedPositions exported;
        try (TidemarkClient client = servers.client()) {
            PositionChoice choice = new PositionChoice(group, Optional.empty(), ofBroker, Set.of());
            exported = ExportedPositions.read(client, terminal, choice, format);
            if (format == FileFormat.rocketmq && broker.isEmpty()) {
                checkOtherBrokers(OtherBrokers.read(new PresentOffsets(client, terminal), choice));
            }
        }
        if (exported.size() == 0 && (group.isPresent() || ofBroker.isPresent())) {
            // Checked before writing, so that a mistyped or omitted name cannot replace a file with an empty one.
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "there are no such positions, so nothing was written. 'tidemark groups describe' "
                            + "lists a group's positions and their brokers.");
        }
        if (brokerFile.isPresent()) {
            Precedence precedence = group.isPresent() ? Precedence.TIDEMARK : Precedence.BROKER;
            report(exported.merge(brokerFile.get(), precedence, target), target);
            return ExitCode.DONE;
        }
        long written = exported.write(target, format);
        terminal.say("Wrote " + ChangePlan.count(written, "position") + " to " + target.name() + ".");
        if (format == FileFormat.rocketmq) {
            terminal.say("Do not replace a broker's consumerOffset.json with this file: the broker would lose all other"
                    + " offsets. Use --merge with the broker's file for that.");
        }
        return ExitCode.DONE;
    }

    /** A broker's file does not name its broker, and another broker's offsets in it would make consumers skip. */
    private void checkOtherBrokers(OtherBrokers others) throws TidemarkException, CommandFailedException {
        others.report(terminal, OtherBrokers.CHOOSE);
        if (brokerFile.isPresent() && !others.isEmpty()) {
            throw new CommandFailedException(
                    ExitCode.USAGE,
                    "name the broker that " + brokerFile.get() + " belongs to with --broker; the default broker is "
                            + servers.defaultBroker().name() + ". Nothing was written.");
        }
    }

    private void report(RocketMqOffsetMerger.Result merged, ExportTarget target) {
        terminal.say("Wrote the broker's offsets to " + target.name() + ", with "
                + ChangePlan.count(merged.changed(), "position") + " added or changed"
                + (merged.changed() == 0 ? "" : " (groups: " + names(merged.changedGroups()) + ")") + ".");
        if (merged.kept() > 0) {
            terminal.say("Kept the broker's offset, which differs from Tidemark's, for "
                    + ChangePlan.count(merged.kept(), "position")
                    + " (groups: " + names(merged.keptGroups())
                    + "). To use Tidemark's offsets for one of these groups, run the command again with --group.");
        }
    }

    private static String names(Set<String> groups) {
        String named = groups.stream().limit(GROUPS_NAMED_MAX).collect(Collectors.joining(", "));
        return groups.size() > GROUPS_NAMED_MAX
                ? named + " and " + (groups.size() - GROUPS_NAMED_MAX) + " more"
                : named;
    }
}
