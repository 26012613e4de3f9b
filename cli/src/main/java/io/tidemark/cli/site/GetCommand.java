package io.tidemark.cli.site;

import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code tidemark site get}. */
@Command(
        name = "get",
        description = "Prints a value of a properties file, or nothing if the key is absent.",
        footerHeading = "%nExample:%n",
        footer = "  tidemark site get httpAddress /etc/tidemark/n1.conf")
final class GetCommand implements Callable<Integer> {

    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "KEY")
    private String key = "";

    @Parameters(index = "1", paramLabel = "FILE")
    private Path file = Path.of("");

    GetCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        SettingsText.read(file).get(key).ifPresent(terminal.out()::println);
        return ExitCode.DONE;
    }
}
