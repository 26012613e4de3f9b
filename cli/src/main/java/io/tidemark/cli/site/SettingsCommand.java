package io.tidemark.cli.site;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tidemark site settings}. */
@Command(
        name = "settings",
        description = "Copies a node's settings, and gives the copy the members of the site.",
        footerHeading = "%nExample:%n",
        footer = "  tidemark site settings /etc/tidemark/n1.conf /tmp/n1.conf --members-of n1/n1.conf")
final class SettingsCommand implements Callable<Integer> {

    private static final String ALL_ADDRESSES = "0.0.0.0";

    @Parameters(index = "0", paramLabel = "SOURCE")
    private Path source = Path.of("");

    @Parameters(index = "1", paramLabel = "TARGET")
    private Path target = Path.of("");

    @Option(names = "--members-of", required = true, paramLabel = "FILE", description = "The site's settings.")
    private Path site = Path.of("");

    @Option(
            names = "--advertise",
            paramLabel = "HOST",
            description = "Listen on all addresses instead of HOST, and advertise HOST.")
    private @Nullable String advertised;

    @Override
    public Integer call() throws IOException, CommandFailedException {
        String members = SettingsText.read(site)
                .get("members")
                .filter(value -> !value.isEmpty())
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.FAILED, site + " has no members, so it is incomplete. Copy it again."));
        SettingsText settings = SettingsText.read(source);
        settings.replace("members", members);
        if (advertised != null) {
            listenOnAll(settings, advertised);
        }
        settings.write(target);
        return ExitCode.DONE;
    }

    /** Keeps each address that the operator has chosen. */
    private static void listenOnAll(SettingsText settings, String host) {
        for (String key : List.of("listenAddress", "httpAddress")) {
            if (settings.get(key).equals(Optional.of(host))) {
                settings.replace(key, ALL_ADDRESSES);
            }
        }
        settings.addIfAbsent("raftListenAddress", ALL_ADDRESSES, "members");
        settings.get("listenPort")
                .ifPresent(port -> settings.addIfAbsent("advertisedAddress", host + ":" + port, "listenPort"));
    }
}
