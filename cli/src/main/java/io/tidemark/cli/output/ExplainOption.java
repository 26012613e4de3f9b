package io.tidemark.cli.output;

import picocli.CommandLine.Option;

/** The option of a command whose result has legends or explanations. */
public final class ExplainOption {

    @Option(names = "--explain", description = "Also print the legends and explanations.")
    private boolean isGiven;

    public boolean isGiven() {
        return isGiven;
    }
}
