package io.tidemark.core.protocol;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;

/** Encodes and decodes bodies that consist of one JSON object. Decoding skips unknown members. */
public final class JsonBody {

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private JsonBody() {}

    /** Sets up the decoder of a kind of body, which the first {@link #decode} would otherwise do. Thread-safe. */
    public static void prepare(Class<?> kind) {
        ObjectReader unused = JSON.readerFor(kind);
    }

    public static byte[] encode(Object body) {
        try {
            return JSON.writeValueAsBytes(body);
        } catch (JacksonException e) {
            throw new IllegalStateException("cannot encode as JSON: " + body, e);
        }
    }

    /**
     * Decodes a body.
     *
     * @param mistaken the error text for a malformed body, such as "not a list of groups"
     * @throws InvalidFieldException if the body is malformed
     */
    public static <T> T decode(byte[] bytes, Class<T> kind, String mistaken) {
        return decode(bytes, JSON.reader(), kind, mistaken);
    }

    /** As {@link #decode}, for a body from RocketMQ, which does not quote numeric keys. */
    public static <T> T decodeRocketMq(byte[] bytes, Class<T> kind, String mistaken) {
        return decode(bytes, JSON.reader().with(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES), kind, mistaken);
    }

    private static <T> T decode(byte[] bytes, ObjectReader reader, Class<T> kind, String mistaken) {
        String problem;
        try {
            T body = reader.readValue(bytes, kind);
            if (body != null) {
                return body;
            }
            problem = "null";
        } catch (JacksonException e) {
            problem = e.getOriginalMessage();
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage()); // invalid character encoding
        }
        throw new InvalidFieldException(
                FieldName.BODY, "body: " + mistaken + ": " + InvalidFieldException.shown(problem));
    }
}
