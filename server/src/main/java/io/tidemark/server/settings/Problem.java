package io.tidemark.server.settings;

import java.util.Comparator;
import java.util.List;

/**
 * One error in the settings.
 *
 * @param line the sort key: the line in the file, or one of the constants
 * @param text the location, key, value and what was expected
 */
record Problem(int line, String text) {

    /** Sort key for a setting that is missing from the file. */
    static final int AFTER_THE_FILE = Integer.MAX_VALUE - 2;

    /** Sort key for a setting from the environment. */
    static final int ENVIRONMENT = Integer.MAX_VALUE - 1;

    /** Sort key for a setting from the command line. */
    static final int COMMAND_LINE = Integer.MAX_VALUE;

    /** Returns the messages in file order. */
    static List<String> inOrder(List<Problem> problems) {
        return problems.stream()
                .sorted(Comparator.comparingInt(Problem::line))
                .map(Problem::text)
                .toList();
    }
}
