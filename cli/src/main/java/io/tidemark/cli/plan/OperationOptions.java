package io.tidemark.cli.plan;

import io.tidemark.cli.output.Terminal;
import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;
import java.io.PrintWriter;
import java.io.Writer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of every command that changes offsets. */
public final class OperationOptions {

    @Mixin
    private final ReasonOption reason = new ReasonOption();

    @Option(
            names = "--queue-if-absent",
            description =
                    "Store the change even if its broker is not attached. It then waits for the broker, and gives way to a"
                            + " change that mqadmin makes to the same queue meanwhile, unless the broker restarts after that.")
    private boolean queueIfAbsent;

    @Option(
            names = "--risk-skips-or-repeats",
            description =
                    "Move a group although it has connected pull, lite pull or broadcasting consumers. They may skip a replay, or get it twice.")
    private boolean risks;

    @Option(
            names = "--explain",
            description = "Also say how the plan was made, and how the change reaches the consumers.")
    private boolean explains;

    /** Starts the command's operation. Sends nothing. */
    public Operation start(TidemarkClient client) {
        Operation operation = client.operation(reason.text());
        operation = risks ? operation.riskSkipsOrRepeats() : operation;
        return queueIfAbsent ? operation.queueIfAbsent() : operation;
    }

    /** Returns where to print what only {@code --explain} shows. */
    public Terminal explanations(Terminal terminal) {
        return explains
                ? terminal
                : new Terminal(terminal.out(), new PrintWriter(Writer.nullWriter()), false, terminal.environment());
    }
}
