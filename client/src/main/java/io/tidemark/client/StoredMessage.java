package io.tidemark.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.stream.Stream;

/**
 * Two fields of a message in a RocketMQ broker's log.
 *
 * @param tag "" if it has none
 */
public record StoredMessage(long storeMillis, String tag) {

    private static final int MAGIC_INDEX = 4;
    private static final int MAGIC_WITH_LONG_TOPIC = 0xDAA320AB;
    private static final int SYSTEM_FLAGS_INDEX = 36;
    private static final int BORN_ON_IPV6 = 1 << 4;
    private static final int STORED_ON_IPV6 = 1 << 5;
    private static final int BORN_HOST_INDEX = 48;
    private static final String TAG_PROPERTY = "TAGS\u0001";

    static StoredMessage decode(byte[] message) {
        ByteBuffer bytes = ByteBuffer.wrap(message);
        int flags = bytes.getInt(SYSTEM_FLAGS_INDEX);
        skip(bytes, BORN_HOST_INDEX + hostBytes(flags & BORN_ON_IPV6));
        long storeMillis = bytes.getLong();
        // The number of retries and the position of a transaction follow the host.
        skip(bytes, hostBytes(flags & STORED_ON_IPV6) + Integer.BYTES + Long.BYTES);
        skip(bytes, bytes.getInt());
        skip(bytes, bytes.getInt(MAGIC_INDEX) == MAGIC_WITH_LONG_TOPIC ? bytes.getShort() : bytes.get());
        int length = bytes.getShort();
        String tag = Stream.of(new String(message, bytes.position(), length, UTF_8).split("\u0002", -1))
                .filter(property -> property.startsWith(TAG_PROPERTY))
                .map(property -> property.substring(TAG_PROPERTY.length()))
                .findFirst()
                .orElse("");
        return new StoredMessage(storeMillis, tag);
    }

    private static int hostBytes(int ipv6Flag) {
        return ipv6Flag == 0 ? 8 : 20;
    }

    private static void skip(ByteBuffer bytes, int count) {
        bytes.position(bytes.position() + count);
    }
}
