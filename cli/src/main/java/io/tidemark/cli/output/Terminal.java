package io.tidemark.cli.output;

import io.tidemark.core.protocol.JsonBody;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A command's output streams and environment.
 *
 * @param out receives only the requested data, so that it can be piped
 * @param err receives all messages for the user
 * @param outIsTerminal whether {@code out} is a terminal, which can show colour and be cleared
 * @param errIsTerminal whether {@code err} is a terminal, where a line can be overwritten
 * @param environment the process's environment variables
 * @param readerExited whether {@code out} is a pipe whose reader has exited
 */
public record Terminal(
        PrintWriter out,
        PrintWriter err,
        boolean outIsTerminal,
        boolean errIsTerminal,
        Map<String, String> environment,
        BooleanSupplier readerExited) {

    public Terminal {
        environment = Map.copyOf(environment);
    }

    /** Creates a terminal whose output is neither a terminal nor a pipe. */
    public Terminal(PrintWriter out, PrintWriter err, boolean errIsTerminal, Map<String, String> environment) {
        this(out, err, false, errIsTerminal, environment, () -> false);
    }

    /** Prints a message for the user to standard error. Escapes control and invisible characters, except line breaks. */
    public void say(String line) {
        err.println(line.lines()
                .map(part -> new FreeText(part).toString())
                .map(part -> errIsTerminal ? wrapped(part) : part)
                .collect(Collectors.joining(System.lineSeparator(), "tidemark: ", "")));
    }

    /** Breaks a message into indented lines. A command at its end stays on one line, so that it can be copied. */
    private static String wrapped(String message) {
        int width = TableLayout.WIDTH_MAX - "tidemark: ".length();
        String[] parts = message.split("(?<=:) (?=tidemark |sh bin/)", message.length() <= width ? 1 : 2);
        return Stream.concat(
                        TableLayout.wrapped(parts[0], width).stream(),
                        Stream.of(parts).skip(1))
                .collect(Collectors.joining(System.lineSeparator() + "  "));
    }

    /** Returns a status for standard output: in its colour on a terminal, unless the environment turns colour off. */
    public String coloured(String status) {
        boolean hasColour = outIsTerminal
                && environment.getOrDefault("NO_COLOR", "").isEmpty()
                && !"dumb".equals(environment.get("TERM"));
        return hasColour ? StatusColour.apply(status) : status;
    }

    /** Prints the heading of a report's next part to standard output. */
    public void heading(String text) {
        out.println();
        paragraph(0, text + ":");
    }

    /** Prints one JSON object on a line of standard output. */
    public void json(Object document) {
        out.println(new FreeText(new String(JsonBody.encode(document), StandardCharsets.UTF_8)));
    }

    /** Prints indented sentences to standard output, in lines no wider than a table. Escapes what {@link #say} does. */
    public void paragraph(int indent, String text) {
        TableLayout.wrapped(new FreeText(text).toString(), TableLayout.WIDTH_MAX - indent)
                .forEach(line -> out.println(" ".repeat(indent) + line));
    }
}
