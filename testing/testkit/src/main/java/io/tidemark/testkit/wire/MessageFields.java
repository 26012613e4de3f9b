package io.tidemark.testkit.wire;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/**
 * The fields of a message between nodes, in the wire format but without the message's class: each name and value in turn, as plain values of Hessian 2.
 *
 * <pre>
 * string 'S' length:2 ASCII; long 'L' 8 bytes; bytes 'B' length:2 bytes
 * </pre>
 */
public final class MessageFields {

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    public MessageFields with(String name, String value) {
        HessianObject.string(bytes, name);
        HessianObject.string(bytes, value);
        return this;
    }

    public MessageFields with(String name, long value) {
        HessianObject.string(bytes, name);
        bytes.write('L');
        bytes.writeBytes(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
        return this;
    }

    public MessageFields with(String name, byte[] value) {
        HessianObject.string(bytes, name);
        bytes.write('B');
        bytes.writeBytes(HessianObject.length(value.length));
        bytes.writeBytes(value);
        return this;
    }

    public byte[] encode() {
        return bytes.toByteArray();
    }
}
