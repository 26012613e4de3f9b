package io.tidemark.cli.status;

import io.tidemark.cli.cluster.ClusterView;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.connect.WatchOption;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.file.NewFile;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.cli.output.Terminal;
import io.tidemark.client.TidemarkException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code tidemark status}. */
@Command(
        name = "status",
        description = {
            "Shows the nodes, the brokers and the worst groups, and what needs attention.",
            "Exits with 0 if nothing does, with 3 if no offset can be saved, and otherwise with 1. CSV has only the findings."
        },
        footerHeading = "%nExample:%n",
        footer = {"  tidemark status", "  tidemark status --bug-report tidemark-report.json"})
public final class StatusCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Option(
            names = "--bug-report",
            paramLabel = "FILE",
            description =
                    "Also write the versions, the states, the worst groups and the latest changes to this new file. It has names and"
                            + " addresses, but no secret.")
    private @Nullable Path bugReport;

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final WatchOption watch = new WatchOption();

    public StatusCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException, InterruptedException {
        Path path = bugReport;
        if (path == null) {
            return watch.show(terminal, () -> {
                SiteStatus status = read();
                return () -> print(status);
            });
        }
        NewFile file = NewFile.at(path);
        SiteStatus status = read();
        Path unused = file.write(part -> Files.write(part, BugReport.of(status, servers)));
        int exitCode = print(status);
        terminal.say("Wrote " + path + ". Attach it with the logs of the nodes and brokers concerned.");
        return exitCode;
    }

    private SiteStatus read() throws TidemarkException {
        return SiteStatus.read(ClusterView.read(servers, terminal), servers);
    }

    private int print(SiteStatus status) throws IOException {
        new StatusText(terminal, output, servers).print(status);
        return status.exitCode();
    }
}
