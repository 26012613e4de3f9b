package io.tidemark.cli.exit;

import io.tidemark.client.BusyException;
import io.tidemark.client.HeldException;
import io.tidemark.client.InvalidRequestException;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.NoSpaceException;
import io.tidemark.client.OutcomeUnknownException;
import io.tidemark.client.RefusedException;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.UnavailableException;
import io.tidemark.core.offset.InvalidPositionException;
import java.io.IOException;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Prints a failure and its remedy to standard error, and chooses the exit code. */
public final class FailureReport implements IExecutionExceptionHandler, IParameterExceptionHandler {

    private static final String SLOW = " If the nodes are only slow, raise --answer-timeout.";

    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) throws Exception {
        if (failure instanceof TidemarkException reported) {
            print(command, Objects.toString(reported.getMessage()));
            print(command, advice(reported));
            return exitCode(reported);
        }
        if (failure instanceof CommandFailedException failed) {
            print(command, Objects.toString(failed.getMessage()));
            return failed.exitCode();
        }
        if (failure instanceof InvalidPositionException invalid) {
            print(command, Objects.toString(invalid.getMessage()));
            return ExitCode.USAGE;
        }
        if (failure instanceof IOException io) {
            print(command, FileFailure.describe(io));
            return ExitCode.FAILED;
        }
        throw failure;
    }

    @Override
    public int handleParseException(ParameterException wrong, String[] arguments) {
        CommandLine command = wrong.getCommandLine();
        print(command, Objects.toString(wrong.getMessage()).replaceFirst("^Error: ", ""));
        String name = command.getCommandSpec().qualifiedName();
        String commands = String.join(", ", command.getSubcommands().keySet());
        String help = command.getUnmatchedArguments().stream()
                .findFirst()
                .flatMap(word -> Suggestion.of(command, word))
                .map(meant -> "Did you mean " + meant + "? ")
                .orElse(commands.isEmpty() ? "" : name + " has " + commands + ". ");
        print(command, help + "See '" + name + " --help'.");
        return ExitCode.USAGE;
    }

    private static void print(CommandLine command, String line) {
        command.getErr().println("tidemark: " + line);
    }

    private static String advice(TidemarkException failure) {
        if (failure instanceof BusyException) {
            return "Nothing was changed. The node is overloaded; try again shortly.";
        } else if (failure instanceof UnavailableException) {
            return "Nothing was changed. Check the nodes and the leader with 'tidemark cluster status', then try again."
                    + SLOW;
        } else if (failure instanceof OutcomeUnknownException) {
            return "It may or may not have happened. Check with 'tidemark offsets get', 'offsets history', 'brokers list' or "
                    + "'cluster status' before you retry." + SLOW;
        } else if (failure instanceof NoSpaceException) {
            return "Nothing was changed. Free disk space for the node's log, or raise positionsMax if the table is full.";
        } else if (failure instanceof NoPermissionException) {
            return "Nothing was changed. Sign with --access-key and --secret-key-file, or grant the permission"
                    + " in the nodes' accounts file.";
        } else if (failure instanceof InvalidRequestException) {
            return "Nothing was changed. Correct the error above.";
        } else if (failure instanceof HeldException) {
            return "Nothing was changed. The position is held after a reset, until a consumer reads it and "
                    + "resumes from there. To move it, reset it again.";
        } else if (failure instanceof RefusedException) {
            return "Nothing was changed.";
        }
        throw new IllegalStateException("no advice for " + failure.getClass(), failure);
    }

    /** Returns the exit code for a failed request. */
    public static int exitCode(TidemarkException failure) {
        if (failure instanceof BusyException || failure instanceof UnavailableException) {
            return ExitCode.UNAVAILABLE;
        }
        return failure instanceof OutcomeUnknownException ? ExitCode.OUTCOME_UNKNOWN : ExitCode.FAILED;
    }
}
