package io.tidemark.cli;

import io.tidemark.cli.account.AccountsCommand;
import io.tidemark.cli.bookmark.BookmarksCommand;
import io.tidemark.cli.broker.BrokersCommand;
import io.tidemark.cli.cluster.ClusterCommand;
import io.tidemark.cli.cluster.SnapshotCommand;
import io.tidemark.cli.connect.EnvironmentDefaults;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.FailureReport;
import io.tidemark.cli.file.BackupCommand;
import io.tidemark.cli.file.VerifyCommand;
import io.tidemark.cli.group.GroupsCommand;
import io.tidemark.cli.history.UndoCommand;
import io.tidemark.cli.member.LeaderCommand;
import io.tidemark.cli.member.MemberCommand;
import io.tidemark.cli.offline.DumpLogCommand;
import io.tidemark.cli.offline.RecoverCommand;
import io.tidemark.cli.offline.RestoreCommand;
import io.tidemark.cli.offset.OffsetsCommand;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.site.SiteCommand;
import io.tidemark.core.version.BuildVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code tidemark}: the root command, with the options and exit codes that all commands share. */
@Command(
        name = "tidemark",
        description = "Shows and changes the consumer offsets, groups and nodes of a Tidemark cluster.",
        mixinStandardHelpOptions = true,
        abbreviateSynopsis = true,
        scope = CommandLine.ScopeType.INHERIT,
        versionProvider = TidemarkCommand.Version.class,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:success",
            "1:rejected or failed; nothing was changed, unless the message reports partial progress or a lost reset",
            "2:invalid command line",
            "3:unavailable: no node, no leader, or busy; nothing was changed",
            "4:outcome unknown: it may or may not have happened",
            "5:no such position, group, broker, bookmark or change"
        })
final class TidemarkCommand {

    /** The output of {@code --version}. */
    static final class Version implements CommandLine.IVersionProvider {

        @Override
        public String[] getVersion() {
            return new String[] {"tidemark " + BuildVersion.CURRENT};
        }
    }

    /** The subcommands, in the order of the help. Each name is also in its command's annotation. */
    private static final List<String> NAMES = List.of(
            "groups",
            "offsets",
            "undo",
            "bookmarks",
            "brokers",
            "cluster",
            "member",
            "leader",
            "snapshot",
            "backup",
            "restore",
            "recover",
            "accounts",
            "verify",
            "dump-log",
            "completion",
            "site");

    /**
     * Creates the command line, ready to execute these arguments. If they name a subcommand, the others are left out,
     * because reading the annotations of all commands takes longer than most commands do.
     */
    static CommandLine commandLine(Terminal terminal, String... arguments) {
        boolean one = arguments.length > 0 && NAMES.contains(arguments[0]) && !arguments[0].equals("completion");
        CommandLine root = new CommandLine(new TidemarkCommand());
        for (String name : one ? List.of(arguments[0]) : NAMES) {
            root.addSubcommand(subcommand(name, terminal));
        }
        Map<String, CommandLine.IHelpSectionRenderer> sections = new HashMap<>(root.getHelpSectionMap());
        sections.put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_OPTION_LIST, Servers::optionList);
        FailureReport failures = new FailureReport();
        return root.setCaseInsensitiveEnumValuesAllowed(true)
                .setHelpSectionMap(sections)
                .setOut(terminal.out())
                .setErr(terminal.err())
                .setDefaultValueProvider(new EnvironmentDefaults(terminal.environment()))
                .setExecutionExceptionHandler(failures)
                .setParameterExceptionHandler(failures);
    }

    private static Object subcommand(String name, Terminal terminal) {
        return switch (name) {
            case "groups" -> GroupsCommand.line(terminal);
            case "offsets" -> OffsetsCommand.line(terminal);
            case "undo" -> new UndoCommand(terminal);
            case "bookmarks" -> BookmarksCommand.line(terminal);
            case "brokers" -> BrokersCommand.line(terminal);
            case "cluster" -> ClusterCommand.line(terminal);
            case "member" -> MemberCommand.line(terminal);
            case "leader" -> LeaderCommand.line(terminal);
            case "snapshot" -> new SnapshotCommand(terminal);
            case "backup" -> new BackupCommand(terminal);
            case "restore" -> new RestoreCommand(terminal);
            case "recover" -> new RecoverCommand(terminal);
            case "accounts" -> AccountsCommand.line(terminal);
            case "verify" -> new VerifyCommand(terminal);
            case "dump-log" -> new DumpLogCommand(terminal);
            case "completion" -> new CompletionCommand(terminal);
            case "site" -> SiteCommand.line(terminal);
            default -> throw new IllegalArgumentException("no subcommand " + name);
        };
    }
}
