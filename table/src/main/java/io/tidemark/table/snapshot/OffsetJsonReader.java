package io.tidemark.table.snapshot;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.tidemark.core.file.Excerpt;
import java.io.CharConversionException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A streaming reader for offset files. Its errors include the file name, line and column. Not thread-safe. */
final class OffsetJsonReader implements Closeable {

    /**
     * Does not cache field names: a table can have a million distinct names, which overflows Jackson's symbol table.
     */
    private static final JsonFactory STRICT = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .build();

    /** Also accepts RocketMQ's unquoted queue ids, and the comments and trailing commas of an edited file. */
    private static final JsonFactory LENIENT = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
            .build();

    /** Texts that start the part of a Jackson message that lists alternatives, features and class names. */
    private static final List<String> PARSER_DETAILS = List.of(": ", " (for ", " (start ", " (from ", " `", "(`");

    private final Path file;
    private final String advice;
    private final JsonParser json;

    /** The parser's input, if the reader is strict. */
    private final @Nullable SnapshotLines lines;

    /** Whether the parser has read past the end. Jackson has an exception type for only some truncations. */
    private final BooleanSupplier exhausted;

    private OffsetJsonReader(
            Path file, String advice, JsonParser json, @Nullable SnapshotLines lines, BooleanSupplier exhausted) {
        this.exhausted = exhausted;
        this.lines = lines;
        this.file = file;
        this.advice = advice;
        this.json = json;
    }

    /** @param advice the remedy to include in error messages */
    static OffsetJsonReader strict(Path file, String advice) throws IOException {
        SnapshotLines bytes = new SnapshotLines(Files.newInputStream(file));
        try {
            return new OffsetJsonReader(file, advice, STRICT.createParser(bytes), bytes, bytes::isExhausted);
        } catch (CharConversionException e) {
            bytes.close();
            throw new SnapshotFormatException(file, "the file is not valid UTF-8", advice, e);
        }
    }

    /**
     * Opens a file from outside Tidemark, in any encoding that {@link ImportedText} reads.
     *
     * @param advice what to do when the file is rejected
     */
    static OffsetJsonReader lenient(Path file, String advice) throws IOException {
        ImportedText text = new ImportedText(file);
        return new OffsetJsonReader(file, advice, LENIENT.createParser(text), null, text::isExhausted);
    }

    /** Reads the whole file as one object, and calls {@code body} to read its members. */
    void readRoot(Body body) throws IOException {
        try {
            if (json.nextToken() == null) {
                throw new SnapshotFormatException(file, CorruptFile.problem(file, "the file is empty"), advice);
            }
            startObject("the file");
            body.read();
            if (json.nextToken() != null) {
                throw rejected("more text follows the end of the object");
            }
        } catch (JsonProcessingException e) {
            throw rejected(syntaxProblem(e), e.getLocation(), e);
        } catch (CharConversionException e) {
            throw rejected("the file is not valid UTF-8", json.currentLocation(), e);
        }
    }

    private String syntaxProblem(JsonProcessingException failure) {
        String message = String.valueOf(failure.getOriginalMessage());
        if (failure instanceof StreamConstraintsException) {
            return "a name or value is too long, or objects are nested too deeply";
        } else if (failure instanceof JsonEOFException
                || (exhausted.getAsBoolean() && !json.getParsingContext().inRoot())) {
            return CorruptFile.problem(file, "the file is truncated");
        }
        int end = PARSER_DETAILS.stream()
                .mapToInt(message::indexOf)
                .filter(at -> at >= 0)
                .min()
                .orElse(message.length());
        return "invalid JSON: " + Excerpt.of(message.substring(0, end).strip());
    }

    /** Advances to the next member's value and returns its name, or null at the end of the object. */
    @Nullable
    String nextMember() throws IOException {
        String name = json.nextFieldName();
        if (name != null) {
            json.nextToken();
        }
        return name;
    }

    /** Checks that the current token starts an object. */
    void startObject(String name) throws SnapshotFormatException {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw rejected(name + " is " + describe() + ", expected an object");
        }
    }

    /** Returns the unread lines, or null unless the current token is the last thing that the parser has read. */
    @Nullable
    SnapshotLines followingLines() {
        // The counts are equal only for ASCII, which is all that the writer produces.
        return lines != null && json.currentLocation().getCharOffset() == lines.delivered() ? lines : null;
    }

    /** Checks that the current token starts an array. */
    void startArray(String name) throws SnapshotFormatException {
        if (!isArray()) {
            throw rejected(name + " is " + describe() + ", expected an array");
        }
    }

    /** Returns whether the current value is an array. */
    boolean isArray() {
        return json.currentToken() == JsonToken.START_ARRAY;
    }

    /** Advances to the next element of an array, and returns false at the end of the array. */
    boolean nextElement() throws IOException {
        return json.nextToken() != JsonToken.END_ARRAY;
    }

    /** Returns the current value, which must be an integer from 0 to 2^63 - 1. */
    long number(String name) throws IOException {
        if (!isLong() || json.getLongValue() < 0) {
            throw rejected(name + " is " + describe() + ", expected a number from 0 to " + Long.MAX_VALUE);
        }
        return json.getLongValue();
    }

    /** Returns whether the current value is a whole number that fits a long. */
    boolean isLong() throws IOException {
        return json.currentToken() == JsonToken.VALUE_NUMBER_INT
                && json.getNumberType() != JsonParser.NumberType.BIG_INTEGER;
    }

    /** Returns the current value. Requires {@link #isLong}. */
    long longValue() throws IOException {
        return json.getLongValue();
    }

    String text(String name) throws IOException {
        if (json.currentToken() != JsonToken.VALUE_STRING) {
            throw rejected(name + " is " + describe() + ", expected a string");
        }
        return json.getText();
    }

    /** Returns whether the current value is an object. */
    boolean isObject() {
        return json.currentToken() == JsonToken.START_OBJECT;
    }

    /** Skips the current value, including nested values. */
    void skip() throws IOException {
        json.skipChildren();
    }

    /** Copies the current value, including nested values, to a member of another file. */
    void copyMember(String name, JsonGenerator out) throws IOException {
        out.writeFieldName(name);
        out.copyCurrentStructure(json);
    }

    /** Returns a short description of the current value, for error messages. */
    String describe() throws SnapshotFormatException {
        JsonToken token = json.currentToken();
        if (token == null) {
            return "empty";
        }
        try {
            return token.isScalarValue()
                    ? abbreviate(json.getText())
                    : token == JsonToken.START_ARRAY ? "an array" : "an object";
        } catch (IOException e) {
            throw rejected("a value cannot be read", json.currentLocation(), e);
        }
    }

    /** @param problem the problem at the current token */
    SnapshotFormatException rejected(String problem) {
        return rejected(problem, json.currentTokenLocation(), null);
    }

    /** Returns the error for an intact file of another kind, for which a .bak is no remedy. */
    SnapshotFormatException otherFile(String name) {
        return new SnapshotFormatException(
                file,
                "it looks like a broker's " + name + ", expected consumerOffset.json from the same directory",
                "nothing was loaded from it");
    }

    private SnapshotFormatException rejected(String problem, @Nullable JsonLocation place, @Nullable Throwable cause) {
        String where = place == null ? "" : "line=" + place.getLineNr() + " column=" + place.getColumnNr() + ": ";
        return new SnapshotFormatException(file, where + problem, advice, cause);
    }

    /** Shortens text from the file for use in a message. */
    static String abbreviate(String text) {
        return Excerpt.of(text);
    }

    @Override
    public void close() throws IOException {
        json.close();
    }

    /** Reads the members of an object. */
    @FunctionalInterface
    interface Body {
        void read() throws IOException;
    }
}
