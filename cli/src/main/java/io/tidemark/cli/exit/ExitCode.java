package io.tidemark.cli.exit;

/** The exit codes of the command line, as {@code --help} lists them. */
public final class ExitCode {

    /**
     * The command succeeded. Without {@code --execute}, a command that changes something has only printed what it would do.
     *
     * <p>Nothing.
     */
    public static final int DONE = 0;
    /**
     * The command was rejected or failed. If the command did a part of its work, the output says so; otherwise nothing has changed. A
     * reset that was stored and then lost also exits with code 1. {@code status} also exits with code 1 if something needs attention, and
     * {@code brokers check} if a broker is not protected. {@code verify}, {@code dump-log} and {@code accounts check} also exit with code
     * 1 if the files that they check have errors.
     *
     * <p>Do what the command's error message says.
     */
    public static final int FAILED = 1;
    /**
     * The command line is invalid.
     *
     * <p>See {@code tidemark COMMAND --help}.
     */
    public static final int USAGE = 2;
    /**
     * The command could not reach any node, the cluster has no leader, or the node is overloaded. The command has changed nothing.
     *
     * <p>Run {@code tidemark cluster status}, and try again.
     */
    public static final int UNAVAILABLE = 3;
    /**
     * The command does not know whether its change was applied.
     *
     * <p>Before you repeat the command, check whether the change was applied, for example with {@code tidemark offsets history}.
     */
    public static final int OUTCOME_UNKNOWN = 4;
    /**
     * The offset, group, broker, bookmark or change in the history that you named does not exist.
     *
     * <p>Check the names in the command. If you gave neither {@code --broker} nor {@code --all-brokers}, the command may have searched
     * only one broker. See "Selecting brokers and queues".
     */
    public static final int NOT_FOUND = 5;

    private ExitCode() {}
}
