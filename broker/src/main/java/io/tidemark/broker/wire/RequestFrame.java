package io.tidemark.broker.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** One request, and its encoding as a frame with a binary header (docs/reference/protocol.md). Not thread-safe. */
final class RequestFrame {
    static final int BINARY_HEADER = 1;

    private static final int LANGUAGE_JAVA = 0;
    private static final int VERSION = 513;

    /** Bytes of code, language, version, opaque, flag and the lengths of the remark and the ext fields. */
    private static final int FIXED_HEADER_BYTES = 21;

    private static final String SIGNATURE_ALGORITHM = "HmacSHA1";

    private final int code;

    /** Sorted by name, as the signature requires. */
    private final Map<String, String> fields = new TreeMap<>();

    private byte[] body = {};

    RequestFrame(int code) {
        this.code = code;
    }

    RequestFrame field(String name, Object value) {
        fields.put(name, value.toString());
        return this;
    }

    RequestFrame fieldIf(boolean present, String name, Object value) {
        return present ? field(name, value) : this;
    }

    RequestFrame body(byte[] bytes) {
        body = bytes;
        return this;
    }

    /** Adds the account and its signature. Must follow all other fields and the body. */
    void sign(String account, String secretKey) throws IOException {
        field("AccessKey", account);
        try {
            Mac mac = Mac.getInstance(SIGNATURE_ALGORITHM);
            mac.init(new SecretKeySpec(secretKey.getBytes(UTF_8), SIGNATURE_ALGORITHM));
            for (String value : fields.values()) {
                mac.update(value.getBytes(UTF_8));
            }
            field("Signature", Base64.getEncoder().encodeToString(mac.doFinal(body)));
        } catch (GeneralSecurityException e) {
            throw new IOException("this JVM cannot sign with " + SIGNATURE_ALGORITHM + ": " + e, e);
        }
    }

    byte[] encode(int opaque) throws IOException {
        ByteArrayOutputStream extFields = new ByteArrayOutputStream(256);
        DataOutputStream out = new DataOutputStream(extFields);
        for (Map.Entry<String, String> field : fields.entrySet()) {
            byte[] name = field.getKey().getBytes(UTF_8);
            byte[] value = field.getValue().getBytes(UTF_8);
            out.writeShort(name.length);
            out.write(name);
            out.writeInt(value.length);
            out.write(value);
        }
        int headerBytes = FIXED_HEADER_BYTES + extFields.size();
        return ByteBuffer.allocate(8 + headerBytes + body.length)
                .putInt(4 + headerBytes + body.length)
                .putInt(BINARY_HEADER << 24 | headerBytes)
                .putShort((short) code)
                .put((byte) LANGUAGE_JAVA)
                .putShort((short) VERSION)
                .putInt(opaque)
                .putInt(0) // flag
                .putInt(0) // length of the remark
                .putInt(extFields.size())
                .put(extFields.toByteArray())
                .put(body)
                .array();
    }
}
