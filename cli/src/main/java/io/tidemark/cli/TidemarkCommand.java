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
import io.tidemark.cli.output.CommandGroup;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.scan.ScanCommand;
import io.tidemark.cli.site.SiteCommand;
import io.tidemark.cli.skip.RedeliverCommand;
import io.tidemark.cli.status.StatusCommand;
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
public final class TidemarkCommand {

    /** The output of {@code --version}. */
    static final class Version implements CommandLine.IVersionProvider {

        @Override
        public String[] getVersion() {
            return new String[] {"tidemark " + BuildVersion.CURRENT};
        }
    }

    /** The subcommands, in the order of the help. Each name is also in its command's annotation. */
    private static final List<String> NAMES = List.of(
            "scan",
            "status",
            "groups",
            "offsets",
            "undo",
            "redeliver",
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
    public static CommandLine commandLine(Terminal terminal, String... arguments) {
        List<String> words = List.of(arguments);
        boolean isOne = !words.isEmpty()
                && NAMES.contains(words.get(0))
                && !words.get(0).equals("completion");
        boolean isVersion = words.equals(List.of("--version")) || words.equals(List.of("-V"));
        CommandLine root = new CommandLine(new TidemarkCommand());
        for (String name : isOne ? words.subList(0, 1) : isVersion ? List.<String>of() : NAMES) {
            root.addSubcommand(
                    line(subcommand(name, terminal), terminal, isOne && words.size() > 1 ? words.get(1) : ""));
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

    private static CommandLine line(Object command, Terminal terminal, String wanted) {
        CommandLine line = new CommandLine(command);
        if (command instanceof CommandGroup group) {
            List<Object> all = group.subcommands(terminal);
            List<Object> named = all.stream()
                    .filter(subcommand -> subcommand
                            .getClass()
                            .getAnnotation(Command.class)
                            .name()
                            .equals(wanted))
                    .toList();
            (named.isEmpty() ? all : named).forEach(line::addSubcommand);
        }
        return line;
    }

    private static Object subcommand(String name, Terminal terminal) {
        return switch (name) {
            case "scan" -> new ScanCommand(terminal);
            case "status" -> new StatusCommand(terminal);
            case "redeliver" -> new RedeliverCommand(terminal);
            case "groups" -> new GroupsCommand();
            case "offsets" -> new OffsetsCommand();
            case "undo" -> new UndoCommand(terminal);
            case "bookmarks" -> new BookmarksCommand();
            case "brokers" -> new BrokersCommand();
            case "cluster" -> new ClusterCommand();
            case "member" -> new MemberCommand();
            case "leader" -> new LeaderCommand();
            case "snapshot" -> new SnapshotCommand(terminal);
            case "backup" -> new BackupCommand(terminal);
            case "restore" -> new RestoreCommand(terminal);
            case "recover" -> new RecoverCommand(terminal);
            case "accounts" -> new AccountsCommand();
            case "verify" -> new VerifyCommand(terminal);
            case "dump-log" -> new DumpLogCommand(terminal);
            case "completion" -> new CompletionCommand(terminal);
            case "site" -> new SiteCommand();
            default -> throw new IllegalArgumentException("no subcommand " + name);
        };
    }
}
