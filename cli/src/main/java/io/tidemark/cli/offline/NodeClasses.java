package io.tidemark.cli.offline;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import java.util.ServiceLoader;

/** Finds what a node's own classes provide; the script {@code tidemark} adds them to the class path where they are. */
public final class NodeClasses {

    private NodeClasses() {}

    /**
     * The one implementation of an interface in {@code core}.
     *
     * @param what it does, for the message: "what reads a log"
     * @throws CommandFailedException it is not on the class path
     */
    public static <S> S find(Class<S> service, String what) throws CommandFailedException {
        return ServiceLoader.load(service)
                .findFirst()
                .orElseThrow(() -> new CommandFailedException(
                        ExitCode.FAILED,
                        what + " is not on the class path. Run the command by the script tidemark, which adds a"
                                + " node's."));
    }
}
