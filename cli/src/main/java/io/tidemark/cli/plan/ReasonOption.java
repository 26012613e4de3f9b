package io.tidemark.cli.plan;

import io.tidemark.table.Author;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --reason} option of every command that makes a change. */
public final class ReasonOption {

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            converter = Converter.class,
            description = "Why you make the change, for the audit log and, with offsets, the history.")
    private String reason = "";

    /** Returns the reason, or "". */
    public String text() {
        return reason;
    }

    /** Rejects a long reason while the command line is parsed, so that a dry run reports it too. */
    static final class Converter implements ITypeConverter<String> {

        @Override
        public String convert(String text) {
            try {
                return Author.requireReason(text);
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(e.getMessage());
            }
        }
    }
}
