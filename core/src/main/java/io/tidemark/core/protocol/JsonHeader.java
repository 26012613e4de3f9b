package io.tidemark.core.protocol;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.core.json.PackageVersion;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The JSON header codec. Encodes like RocketMQ 5.5.0: no spaces, members in alphabetical order, null members omitted.
 *
 * <p>Decoding is lenient where RocketMQ's is. Members may come in any order, and unknown members are skipped. Missing
 * numbers are 0, and numbers may be quoted. Ext field values may be numbers or booleans. Null counts as absent, and an
 * unrecognized language is kept as unknown.
 *
 * <p>Decoding rejects invalid UTF-8, content after the object, and objects or arrays as ext field values.
 */
final class JsonHeader {

    private static final int NESTING_DEPTH_MAX = 16;

    /** Maximum length of a member name. RocketMQ's longest has 36 characters. */
    private static final int NAME_CHARS_MAX = 512;

    /** Jackson 2.16 is the first to have all limits. Only an application that embeds the client can have an older one. */
    private static final int JACKSON_MINOR_WITH_LIMITS = 16;

    private static final JsonFactory JSON = factory();

    private JsonHeader() {}

    /**
     * Member names are untrusted. Interning is off so that clients cannot fill the JVM's string table. Name length is
     * limited because Jackson caches about 12,000 names, which could otherwise take gigabytes.
     */
    private static JsonFactory factory() {
        JsonFactoryBuilder builder = new JsonFactoryBuilder().disable(JsonFactory.Feature.INTERN_FIELD_NAMES);
        if (PackageVersion.VERSION.getMinorVersion() < JACKSON_MINOR_WITH_LIMITS) {
            return builder.disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES).build();
        }
        return builder.streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(NESTING_DEPTH_MAX)
                        .maxStringLength(RemotingFrameCodec.HEADER_BYTES_MAX)
                        .maxNameLength(NAME_CHARS_MAX)
                        .build())
                .build();
    }

    static RemotingCommand decode(byte[] bytes, int from, int length, byte[] body) throws MalformedFrameException {
        // Decode UTF-8 here: given bytes, Jackson would also auto-detect UTF-16 and UTF-32, and accept some invalid
        // UTF-8.
        try {
            CharBuffer text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes, from, length));
            try (JsonParser parser = JSON.createParser(text.array(), text.arrayOffset(), text.length())) {
                return decode(parser, body);
            }
        } catch (IOException | RuntimeException e) {
            // Jackson reports some bad input with unchecked exceptions. Its messages quote the input, so our message
            // includes only the exception's class name.
            throw new MalformedFrameException(
                    "headerLength=" + length + " is not a valid JSON header: "
                            + e.getClass().getSimpleName(),
                    e);
        }
    }

    private static RemotingCommand decode(JsonParser parser, byte[] body) throws IOException, MalformedFrameException {
        expect(parser, parser.nextToken(), JsonToken.START_OBJECT);
        int code = 0;
        int flag = 0;
        int language = RemotingCommand.LANGUAGE_UNKNOWN;
        int opaque = 0;
        int version = 0;
        String remark = null;
        ExtFields extFields = ExtFields.EMPTY;
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            switch (name) {
                case "code" -> code = number(parser, name);
                case "extFields" -> extFields = decodeFields(parser);
                case "flag" -> flag = number(parser, name);
                case "language" -> language = language(parser);
                case "opaque" -> opaque = number(parser, name);
                case "remark" -> remark = text(parser, name);
                case "version" -> version = number(parser, name);
                default -> parser.skipChildren();
            }
        }
        expect(parser, parser.currentToken(), JsonToken.END_OBJECT);
        expect(parser, parser.nextToken(), null);
        return new RemotingCommand(SerializeType.JSON, code, language, version, opaque, flag, remark, extFields, body);
    }

    private static ExtFields decodeFields(JsonParser parser) throws IOException, MalformedFrameException {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return ExtFields.EMPTY;
        }
        expect(parser, parser.currentToken(), JsonToken.START_OBJECT);
        ExtFields.Builder fields = ExtFields.builder();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            String value = text(parser, "extFields");
            if (fields.size() == BinaryHeader.EXT_FIELDS_MAX) {
                throw new MalformedFrameException("extFields>" + BinaryHeader.EXT_FIELDS_MAX + ", expected no more");
            }
            if (value != null) {
                fields.add(name, value);
            }
        }
        expect(parser, parser.currentToken(), JsonToken.END_OBJECT);
        return fields.build();
    }

    private static int number(JsonParser parser, String member) throws IOException, MalformedFrameException {
        return switch (parser.currentToken()) {
            case VALUE_NUMBER_INT -> parser.getIntValue();
            case VALUE_STRING -> Integer.parseInt(parser.getText());
            case VALUE_NULL -> 0;
            default -> throw unexpected(parser, member);
        };
    }

    private static int language(JsonParser parser) throws IOException, MalformedFrameException {
        return switch (parser.currentToken()) {
            case VALUE_NUMBER_INT -> parser.getIntValue();
            case VALUE_STRING -> LanguageNames.codeOf(parser.getText());
            case VALUE_NULL -> RemotingCommand.LANGUAGE_UNKNOWN;
            default -> throw unexpected(parser, "language");
        };
    }

    private static @Nullable String text(JsonParser parser, String member) throws IOException, MalformedFrameException {
        return switch (parser.currentToken()) {
            case VALUE_STRING, VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT, VALUE_TRUE, VALUE_FALSE -> parser.getText();
            case VALUE_NULL -> null;
            default -> throw unexpected(parser, member);
        };
    }

    private static MalformedFrameException unexpected(JsonParser parser, String member) {
        return new MalformedFrameException(
                "member=" + member + " token=" + parser.currentToken() + ", expected a simple value");
    }

    private static void expect(JsonParser parser, @Nullable JsonToken token, @Nullable JsonToken expected)
            throws MalformedFrameException {
        if (token != expected) {
            throw new MalformedFrameException("token=" + token + " at="
                    + parser.currentLocation().getCharOffset() + ", expected "
                    + (expected == null ? "the header's end" : expected));
        }
    }

    /** A client can bring a lone surrogate into a remark. Jackson's generator would reject it; here it becomes '?'. */
    static byte[] encode(RemotingCommand command) {
        StringBuilder json = new StringBuilder(256).append("{\"code\":").append(command.code());
        ExtFields fields = command.extFields();
        if (!fields.isEmpty()) {
            json.append(",\"extFields\":");
            for (int i = 0; i < fields.size(); i++) {
                quote(json.append(i == 0 ? '{' : ','), fields.name(i));
                quote(json.append(':'), fields.value(i));
            }
            json.append('}');
        }
        json.append(",\"flag\":").append(command.flag());
        String language = LanguageNames.nameOf(command.languageCode());
        if (language != null) {
            quote(json.append(",\"language\":"), language);
        }
        json.append(",\"opaque\":").append(command.opaque());
        String remark = command.remark();
        if (remark != null) {
            quote(json.append(",\"remark\":"), remark);
        }
        json.append(",\"serializeTypeCurrentRPC\":\"JSON\",\"version\":").append(command.version());
        return json.append('}').toString().getBytes(StandardCharsets.UTF_8);
    }

    private static void quote(StringBuilder json, String text) {
        JsonStringEncoder.getInstance().quoteAsString(text, json.append('"'));
        json.append('"');
    }
}
