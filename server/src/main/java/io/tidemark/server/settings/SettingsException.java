package io.tidemark.server.settings;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings are invalid. Lists all problems at once. */
public final class SettingsException extends Exception {

    private static final long serialVersionUID = 1L;

    private final transient List<String> problems;

    /**
     * Creates the exception.
     *
     * @param problems one line each, with the location, key, value and what was expected
     */
    public SettingsException(List<String> problems) {
        this(problems, null);
    }

    public SettingsException(List<String> problems, @Nullable Throwable cause) {
        super(String.join(System.lineSeparator(), problems), cause);
        this.problems = List.copyOf(problems);
    }

    /** Returns one line per problem. */
    public List<String> problems() {
        return problems;
    }
}
