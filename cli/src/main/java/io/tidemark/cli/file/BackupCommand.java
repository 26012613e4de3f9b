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
import io.tidemark.client.ServerAddress;
import io.tidemark.client.SnapshotPart;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.table.snapshot.LoadedSnapshot;
import io.tidemark.table.snapshot.OffsetSnapshotLoader;
import io.tidemark.table.snapshot.SnapshotFormatException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * {@code tidemark backup}. Tries the followers first, to keep load off the leader, and moves on to the next node after
 * a failure.
 */
@Command(
        name = "backup",
        description = {
            "Copies all offsets to a file while the cluster stays online.",
            "The file holds the whole table and the bookmarks at one revision. It includes every commit acknowledged "
                    + "before the command started, whichever node supplies it. It is read back and verified "
                    + "before it gets its final name. 'tidemark restore' bootstraps a new cluster from it."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark backup offsets-$(date +%%F).json --server 10.0.0.1:7911,10.0.0.2:7911")
public final class BackupCommand implements Callable<Integer> {

    private static final List<String> PREFERRED_ROLES = List.of("LEARNER", "LEADER", "FOLLOWER");

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Mixin
    private final OutputOption output = new OutputOption();

    @Parameters(paramLabel = "FILE", description = "The file to write, or with --keep a directory.")
    private Path path = Path.of("");

    @Option(names = "--history", paramLabel = "HISTORY_FILE", description = "Also copy the history, to this file.")
    private Optional<Path> historyPath = Optional.empty();

    @Option(
            names = "--keep",
            paramLabel = "N",
            description =
                    "For scheduled backups: name the file by the time, delete all but this cluster's latest N, and report the success for the alert on old backups.")
    private Optional<Integer> keep = Optional.empty();

    @Option(names = "--overwrite", description = "Replace an existing file.")
    private boolean overwrite;

    @Option(
            names = "--timeout",
            defaultValue = "60",
            paramLabel = "SECONDS",
            converter = SecondsConverter.class,
            description = "How long to wait for a node to write its snapshot (default: ${DEFAULT-VALUE}).")
    private Duration timeout = Duration.ZERO;

    public BackupCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        if (keep.isPresent() && keep.get() < 1) {
            throw new CommandFailedException(ExitCode.USAGE, "--keep is " + keep.get() + ", expected 1 or more.");
        }
        Optional<BackupSeries> series = keep.map(count -> new BackupSeries(path, count));
        path = series.map(BackupSeries::next).orElse(path);
        NewFile file = NewFile.at(path, overwrite);
        Optional<NewFile> historyFile = historyFile();
        LoadedSnapshot backup;
        try (TidemarkClient client = servers.client()) {
            List<NodeReport> nodes = client.clusterStatus().nodes().stream()
                    .sorted(Comparator.comparingInt(BackupCommand::preference).reversed())
                    .toList();
            Supplied supplied = file.write(part -> copyFromAny(client, nodes, part));
            backup = supplied.backup();
            if (series.isPresent()) {
                series.get().trim(path, backup.origin().clusterId(), terminal::say);
                confirm(client, supplied);
            }
        }
        try (RowPrinter rows = output.rows(terminal, VerifiedFile.COLUMNS)) {
            VerifiedFile.ofTidemark(path, backup).print(rows);
        }
        terminal.say("Wrote " + ChangePlan.count(backup.summary().positions(), "position") + " to " + path
                + " and verified the file.");
        if (historyFile.isPresent()) {
            // The history is copied second, so that it reaches up to the revision of the offsets.
            historyFile.get().write(part -> copyHistory(part, backup.origin().clusterId()));
            terminal.say("Wrote the history to " + historyPath.orElseThrow() + " and verified the file.");
        }
        return ExitCode.DONE;
    }

    private record Supplied(ServerAddress node, long revision, LoadedSnapshot backup) {}

    private void confirm(TidemarkClient client, Supplied supplied) {
        try {
            client.confirmBackup(supplied.node(), supplied.revision());
        } catch (TidemarkException e) {
            terminal.say(
                    "Warning: the backup is good, but the alert on old backups does not count it: " + e.getMessage());
        }
    }

    private Optional<NewFile> historyFile() throws CommandFailedException {
        if (historyPath.isEmpty()) {
            return Optional.empty();
        }
        if (historyPath
                .get()
                .toAbsolutePath()
                .normalize()
                .equals(path.toAbsolutePath().normalize())) {
            throw new CommandFailedException(
                    ExitCode.USAGE, "FILE and --history are the same file, expected two files.");
        }
        return Optional.of(NewFile.at(historyPath.get(), overwrite));
    }

    private Path copyHistory(Path part, String clusterId) throws IOException, CommandFailedException {
        try (TidemarkClient client = servers.client()) {
            HistoryFile.write(part, clusterId, client.history());
            return part;
        } catch (TidemarkException e) {
            throw new CommandFailedException(
                    ExitCode.FAILED, "the offsets are backed up, but the history is not: " + e.getMessage(), e);
        }
    }

    private static int preference(NodeReport node) {
        return node.status()
                .map(status -> PREFERRED_ROLES.indexOf(status.role()))
                .orElse(-1);
    }

    private Supplied copyFromAny(TidemarkClient client, List<NodeReport> nodes, Path part)
            throws IOException, CommandFailedException {
        int exitCode = ExitCode.UNAVAILABLE;
        for (NodeReport node : nodes) {
            String name = servers.nameOf(node);
            long revision;
            try (Copy copy = new Copy(Files.newOutputStream(part))) {
                revision = client.copySnapshot(node.address(), timeout, copy);
            } catch (TidemarkException e) {
                terminal.say(name + " could not supply a backup: " + e.getMessage());
                exitCode = FailureReport.exitCode(e);
                continue;
            }
            try {
                return new Supplied(node.address(), revision, new OffsetSnapshotLoader().load(part));
            } catch (SnapshotFormatException e) {
                terminal.say("the backup from " + name + " is corrupt: " + e.problem());
                exitCode = ExitCode.FAILED;
            }
        }
        throw new CommandFailedException(
                exitCode,
                "no node supplied a backup, so nothing was written. 'tidemark cluster status' shows the nodes.");
    }

    /** Writes the snapshot parts as they arrive, and shows progress. */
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
