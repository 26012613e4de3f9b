package io.tidemark.server.handler.rocketmq;

import io.tidemark.server.request.ResponseTooLargeException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Writes ASCII JSON in the dialect that RocketMQ's tools read. That dialect allows objects as map keys, which is not
 * valid JSON, so standard libraries cannot write it.
 */
final class RocketMqJson {

    private static final HexFormat HEX = HexFormat.of();

    private final StringBuilder text = new StringBuilder();
    private final int bytesMax;

    /** Whether the next value or member needs a comma before it. */
    private boolean follows;

    /** @param bytesMax the size above which writing throws {@link ResponseTooLargeException} */
    RocketMqJson(int bytesMax) {
        this.bytesMax = bytesMax;
    }

    RocketMqJson beginObject() {
        return begin('{');
    }

    RocketMqJson endObject() {
        return end('}');
    }

    RocketMqJson beginArray() {
        return begin('[');
    }

    RocketMqJson endArray() {
        return end(']');
    }

    /** Writes a member's name; its value must follow. */
    RocketMqJson name(String name) {
        return value(name).named();
    }

    /** Turns the preceding value, which may be an object, into a member's name; its value must follow. */
    RocketMqJson named() {
        text.append(':');
        follows = false;
        return this;
    }

    /** Writes a queue as a member's name; its value must follow. */
    RocketMqJson queue(String broker, String topic, int queueId) {
        beginObject().name("brokerName").value(broker);
        return name("queueId")
                .value(queueId)
                .name("topic")
                .value(topic)
                .endObject()
                .named();
    }

    RocketMqJson value(String value) {
        separate();
        text.append('"');
        for (int i = 0; i < value.length(); i++) {
            char c = value.charAt(i);
            if (c >= ' ' && c <= '~' && c != '"' && c != '\\') {
                text.append(c);
            } else {
                text.append("\\u").append(HEX.toHexDigits(c));
            }
        }
        text.append('"');
        return bounded();
    }

    RocketMqJson value(long value) {
        separate();
        text.append(value);
        return bounded();
    }

    RocketMqJson value(boolean value) {
        separate();
        text.append(value);
        return bounded();
    }

    RocketMqJson values(Iterable<String> values) {
        beginArray();
        values.forEach(this::value);
        return endArray();
    }

    byte[] toBytes() {
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    private RocketMqJson begin(char bracket) {
        separate();
        text.append(bracket);
        follows = false;
        return this;
    }

    private RocketMqJson end(char bracket) {
        text.append(bracket);
        follows = true;
        return bounded();
    }

    private void separate() {
        if (follows) {
            text.append(',');
        }
        follows = true;
    }

    private RocketMqJson bounded() {
        if (text.length() > bytesMax) {
            throw new ResponseTooLargeException(bytesMax);
        }
        return this;
    }
}
