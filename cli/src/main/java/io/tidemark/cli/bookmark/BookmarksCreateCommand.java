package io.tidemark.cli.bookmark;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.cli.plan.ReasonOption;
import io.tidemark.client.ChangeAnswer;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.table.StoredBookmark;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code tidemark bookmarks create}. */
@Command(
        name = "create",
        description = {
            "Saves the current offsets under a name.",
            "The copy is atomic, never expires, and is part of every backup."
                    + " 'tidemark offsets reset --to-bookmark NAME' returns to it."
        },
        footerHeading = "%nExample:%n",
        footer = "  tidemark bookmarks create before-release-42 --group billing --execute")
final class BookmarksCreateCommand implements Callable<Integer> {

    private static final List<String> COLUMNS = List.of("name", "group", "positions");

    private final Terminal terminal;

    @Mixin
    private final Servers servers = new Servers();

    @Parameters(paramLabel = "NAME", converter = Name.class, description = "The new bookmark's name.")
    private String name = "";

    @Option(
            names = {"-g", "--group"},
            paramLabel = "GROUP",
            description = "Save only this group. Default: all groups.")
    private Optional<String> group = Optional.empty();

    @Mixin
    private final PlanOptions plans = new PlanOptions();

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    BookmarksCreateCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws TidemarkException, CommandFailedException, IOException {
        try (TidemarkClient client = servers.client()) {
            if (SavedPositions.list(client, group).stream()
                    .anyMatch(bookmark -> bookmark.name().equals(name))) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "the bookmark " + name
                                + " already exists. Choose another name, or delete it first. Nothing was changed.");
            }
            Optional<Long> positions = positions(client);
            try (RowPrinter rows = plans.output().rows(terminal, COLUMNS)) {
                rows.row(new FreeText(name), group.orElse(null), positions.orElse(null));
            }
            if (plans.approves(terminal)) {
                ChangeAnswer response = client.bookmarks().create(name, group, reason.text());
                plans.result().applied(response.revision());
                terminal.say("Bookmarked the offsets of " + group.orElse("all groups") + " at revision "
                        + response.revision() + ".");
                terminal.say("To return to these offsets: " + command("offsets", "reset", "--to-bookmark", name));
                terminal.say("To undo: " + command("bookmarks", "delete", name));
            }
        }
        return ExitCode.DONE;
    }

    /** Repeats {@code --group}, which an account with permissions for only that group needs. */
    private String command(String... words) {
        return servers.command(Stream.concat(
                        Stream.of(words), group.stream().flatMap(only -> Stream.of("--group", only)))
                .toArray(String[]::new));
    }

    /** Returns the number of positions to save, or empty if the leader did not report it. */
    private Optional<Long> positions(TidemarkClient client) throws TidemarkException, CommandFailedException {
        if (group.isEmpty()) {
            return client.clusterStatus().leader().map(NodeStatusBody::positions);
        }
        long positions = client.describeGroup(group.get()).positions().size();
        if (positions == 0) {
            throw new CommandFailedException(
                    ExitCode.NOT_FOUND,
                    "there is no group " + group.get()
                            + ". 'tidemark groups list' shows the groups that have offsets.");
        }
        return Optional.of(positions);
    }

    /** Rejects an invalid name while the command line is parsed, so that a dry run reports it too. */
    static final class Name implements ITypeConverter<String> {

        @Override
        public String convert(String text) {
            try {
                return StoredBookmark.requireName(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
