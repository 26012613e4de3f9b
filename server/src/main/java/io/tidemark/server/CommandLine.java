package io.tidemark.server;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node's parsed command line.
 *
 * @param config the settings file, if there is one
 * @param form whether an empty data directory may bootstrap a new cluster
 * @param overrides settings that take precedence over the file and the environment, in the order given
 */
record CommandLine(Optional<Path> config, boolean form, Map<String, String> overrides) {

    static final String USAGE = "usage: server [--config FILE] [--form] [--set key=value]...";

    /** @throws UsageException if an argument is invalid; the message names it */
    static CommandLine parse(List<String> arguments) throws UsageException {
        Path config = null;
        boolean form = false;
        Map<String, String> overrides = new LinkedHashMap<>();
        for (int i = 0; i < arguments.size(); i++) {
            String argument = arguments.get(i);
            switch (argument) {
                case "--form" -> form = true;
                case "--config" -> config = path(valueOf(argument, arguments, ++i));
                case "--set" -> {
                    String pair = valueOf(argument, arguments, ++i);
                    int equals = pair.indexOf('=');
                    if (equals <= 0) {
                        throw new UsageException("--set " + pair + ", expected key=value");
                    }
                    overrides.put(pair.substring(0, equals).strip(), pair.substring(equals + 1));
                }
                default -> throw new UsageException("unknown option " + argument);
            }
        }
        return new CommandLine(Optional.ofNullable(config), form, Collections.unmodifiableMap(overrides));
    }

    private static String valueOf(String option, List<String> arguments, int i) throws UsageException {
        if (i == arguments.size()) {
            throw new UsageException(option + " needs a value");
        }
        return arguments.get(i);
    }

    private static Path path(String text) throws UsageException {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            throw new UsageException("--config " + text + ", expected a file: " + e.getReason(), e);
        }
    }

    /** The command line is invalid. */
    static final class UsageException extends Exception {

        private static final long serialVersionUID = 1L;

        UsageException(String message) {
            this(message, null);
        }

        UsageException(String message, @Nullable Throwable cause) {
            super(message + System.lineSeparator() + USAGE, cause);
        }
    }
}
