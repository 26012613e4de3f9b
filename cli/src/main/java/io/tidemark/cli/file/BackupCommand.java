package io.tidemark.cli.file;

import io.tidemark.cli.connect.SecondsConverter;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.exit.FailureReport;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.Progress;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.ChangePlan;
import io.tidemark.client.NodeReport;
import io.tidemark.client.SnapshotPart;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.snapshot.LoadedSnapshot;
import io.tidemark.core.snapshot.OffsetSnapshotLoader;
import io.tidemark.core.snapshot.SnapshotFormatException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code tidemark backup}. Followers are asked before the leader, which has enough to do; when one fails, the next one
 * is.
 */
@Command(
        name = "backup",
        description = {
            "Copies all offsets to a file, while the cluster serves.",
            "The file holds the whole table at one revision, with everything that was acknowledged before the command, "
                    + "whichever node it comes from. It is read back and checked before it gets its name. "
                    + "'tidemark restore' founds a new cluster with it."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark backup offsets-$(date +%%F).json --server 10.0.0.1:10911,10.0.0.2:10911")
public final class BackupCommand implements Callable<Integer> {

    private static final List<String> PREFERRED_ROLES = List.of("LEARNER", "LEADER", "FOLLOWER");

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Parameters(paramLabel = "FILE", description = "Where to write.")
    private Path path = Path.of("");

    @Option(names = "--overwrite", description = "Replace a file that is there.")
    private boolean overwrite;

    @Option(
            names = "--timeout",
            defaultValue = "60",
            paramLabel = "SECONDS",
            converter = SecondsConverter.class,
            description = "How long to wait for a node to have written its table (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    public BackupCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        NewFile file = NewFile.at(path, overwrite);
        LoadedSnapshot backup;
        try (TidemarkClient client = servers.client()) {
            List<NodeReport> nodes = client.clusterStatus().nodes().stream()
                    .sorted(Comparator.comparingInt(BackupCommand::preference).reversed())
                    .toList();
            backup = file.write(part -> copyFromAny(client, nodes, part));
        }
        try (RowPrinter rows = output.rows(terminal, VerifiedFile.COLUMNS)) {
            VerifiedFile.ofTidemark(path, backup).print(rows);
        }
        terminal.say("Wrote " + ChangePlan.count(backup.summary().positions(), "position") + " to " + path
                + ", read them back and found them right.");
        return ExitCode.DONE;
    }

    private static int preference(NodeReport node) {
        return node.status()
                .map(status -> PREFERRED_ROLES.indexOf(status.role()))
                .orElse(-1);
    }

    private LoadedSnapshot copyFromAny(TidemarkClient client, List<NodeReport> nodes, Path part)
            throws IOException, CommandFailedException {
        int exitCode = ExitCode.UNAVAILABLE;
        for (NodeReport node : nodes) {
            String name = servers.nameOf(node);
            try (Copy copy = new Copy(Files.newOutputStream(part))) {
                client.copySnapshot(node.address(), timeout, copy);
            } catch (TidemarkException e) {
                terminal.say(name + " gave no backup: " + e.getMessage());
                exitCode = FailureReport.exitCode(e);
                continue;
            }
            try {
                return new OffsetSnapshotLoader().load(part);
            } catch (SnapshotFormatException e) {
                terminal.say("what " + name + " gave is damaged: " + e.problem());
                exitCode = ExitCode.FAILED;
            }
        }
        throw new CommandFailedException(
                exitCode, "no node gave a backup, and nothing was written. 'tidemark cluster status' shows the nodes.");
    }

    /** Writes what a node sends, as it comes, and shows how far it is. */
    private final class Copy implements SnapshotPart.Taker<IOException>, AutoCloseable {

        private final OutputStream out;
        private @Nullable Progress progress;

        Copy(OutputStream out) {
            this.out = out;
        }

        @Override
        public void take(SnapshotPart part) throws IOException {
            if (progress == null) {
                progress = new Progress(terminal, "copying bytes", part.fileBytes());
            }
            out.write(part.content());
            progress.advance(part.content().length);
        }

        @Override
        public void close() throws IOException {
            if (progress != null) {
                progress.close();
            }
            out.close();
        }
    }
}
