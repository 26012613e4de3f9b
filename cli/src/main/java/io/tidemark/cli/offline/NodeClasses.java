package io.tidemark.cli.offline;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import java.util.ServiceLoader;

/** Loads services from the node's classes, which the {@code tidemark} script adds to the class path if present. */
public final class NodeClasses {

    private NodeClasses() {}

    /**
     * Returns the implementation of an interface in {@code core}.
     *
     * @param what the service's name for the error message, such as "the log reader"
     * @throws CommandFailedException if no implementation is on the class path
     */
    public static <S> S find(Class<S> service, String what) throws CommandFailedException {
        return ServiceLoader.load(service)
                .findFirst()
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.FAILED,
                        what + " is not on the class path. Run the command through the tidemark script, which "
                                + "adds the node's classes."));
    }
}
