package io.tidemark.cli;

import io.tidemark.cli.account.AccountsCommand;
import io.tidemark.cli.bookmark.BookmarksCommand;
import io.tidemark.cli.broker.BrokersCommand;
import io.tidemark.cli.cluster.ClusterCommand;
import io.tidemark.cli.cluster.SnapshotCommand;
import io.tidemark.cli.connect.EnvironmentDefaults;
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
import io.tidemark.core.version.BuildVersion;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code tidemark}: the root command, with the options and exit codes that all commands share. */
@Command(
        name = "tidemark",
        description = "Shows and changes the consumer offsets, groups and nodes of a Tidemark cluster.",
        mixinStandardHelpOptions = true,
        scope = CommandLine.ScopeType.INHERIT,
        versionProvider = TidemarkCommand.Version.class,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {
            "0:success",
            "1:rejected or failed; nothing was changed, unless the message reports partial progress",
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

    /** Creates the command line, ready to execute one command. */
    static CommandLine commandLine(Terminal terminal) {
        FailureReport failures = new FailureReport();
        return new CommandLine(new TidemarkCommand())
                .addSubcommand(GroupsCommand.line(terminal))
                .addSubcommand(OffsetsCommand.line(terminal))
                .addSubcommand(new UndoCommand(terminal))
                .addSubcommand(BookmarksCommand.line(terminal))
                .addSubcommand(BrokersCommand.line(terminal))
                .addSubcommand(ClusterCommand.line(terminal))
                .addSubcommand(MemberCommand.line(terminal))
                .addSubcommand(LeaderCommand.line(terminal))
                .addSubcommand(new SnapshotCommand(terminal))
                .addSubcommand(new BackupCommand(terminal))
                .addSubcommand(new RestoreCommand(terminal))
                .addSubcommand(new RecoverCommand(terminal))
                .addSubcommand(AccountsCommand.line(terminal))
                .addSubcommand(new VerifyCommand(terminal))
                .addSubcommand(new DumpLogCommand(terminal))
                .addSubcommand(new CompletionCommand(terminal))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(terminal.out())
                .setErr(terminal.err())
                .setDefaultValueProvider(new EnvironmentDefaults(terminal.environment()))
                .setExecutionExceptionHandler(failures)
                .setParameterExceptionHandler(failures);
    }
}
