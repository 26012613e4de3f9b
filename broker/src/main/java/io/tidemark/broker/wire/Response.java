package io.tidemark.broker.wire;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.HashMap;
import java.util.Map;

/** One received frame with a binary header (docs/reference/protocol.md). Not thread-safe. */
final class Response {
    private static final int FRAME_BYTES_MAX = 16 << 20;
    private static final int FIELDS_MAX = 1_024;
    private static final int RESPONSE_FLAG = 1;

    /** A master must write more often than every 2 s, whatever a node asks for. */
    private static final long PAUSE_MILLIS_MAX = 1_000;

    private final int code;
    private final String remark;
    private final Map<String, String> fields = new HashMap<>();
    private final FrameReader body;

    private Response(FrameReader frame, int opaque) throws ProtocolException {
        int typeAndLength = frame.fixed(4);
        if (typeAndLength >>> 24 != RequestFrame.BINARY_HEADER) {
            throw FrameReader.malformed("the header is not binary; check that this is a Tidemark node's listenPort");
        }
        FrameReader header = frame.slice(typeAndLength & 0xff_ffff);
        code = header.fixed(2);
        header.slice(3); // language and version
        if (header.fixed(4) != opaque || (header.fixed(4) & RESPONSE_FLAG) == 0) {
            throw FrameReader.malformed("the frame does not respond to the request");
        }
        remark = header.text(header.fixed(4));
        FrameReader extFields = header.slice(header.fixed(4));
        while (extFields.remaining() > 0 && fields.size() < FIELDS_MAX) {
            fields.put(extFields.text(extFields.fixed(2)), extFields.text(extFields.fixed(4)));
        }
        extFields.requireEnd();
        body = frame;
    }

    /** Reads the next frame, which must respond to the request with this opaque. */
    static Response read(DataInputStream in, int opaque) throws IOException {
        int length = in.readInt();
        if (length < 4 || length > FRAME_BYTES_MAX - 4) {
            throw FrameReader.malformed("the frame's length is " + length
                    + "; check that this is a Tidemark node's listenPort, and check tidemarkTls");
        }
        byte[] frame = new byte[length];
        in.readFully(frame);
        return new Response(new FrameReader(frame), opaque);
    }

    /** @throws RejectedException if this is an error response; its message names {@code server} */
    void requireSuccess(String server) throws RejectedException, ProtocolException {
        if (code == 0) {
            return;
        }
        String kind = fields.getOrDefault("errorKind", kindOfCode());
        String hint = kind.equals("UNSUPPORTED")
                ? "; the node is too old for the broker plug-in, or is not a Tidemark node. Upgrade it, or correct "
                        + "tidemarkServers"
                : "";
        // The message goes to the broker's log, where a line break would start a new record.
        throw new RejectedException(
                kind,
                server + ": " + remark.replaceAll("\\p{Cntrl}", " ") + hint,
                pauseMillis(),
                optionalText("lacks"));
    }

    /** Names the error of a server that sends no {@code errorKind}, such as a RocketMQ broker. */
    private String kindOfCode() {
        switch (code) {
            case 3:
                return "UNSUPPORTED";
            case 14:
                return "UNAVAILABLE";
            case 16:
                return "NO_PERMISSION";
            default:
                return "CODE_" + code;
        }
    }

    String text(String name) throws ProtocolException {
        String value = fields.get(name);
        if (value == null) {
            throw FrameReader.malformed("the field " + name + " is missing");
        }
        return value;
    }

    /** Returns a field, or "" if it is absent. */
    String optionalText(String name) {
        return fields.getOrDefault(name, "");
    }

    long number(String name) throws ProtocolException {
        try {
            return Long.parseLong(text(name));
        } catch (NumberFormatException e) {
            throw FrameReader.malformed("the field " + name + " is not a number");
        }
    }

    boolean flag(String name) {
        return "true".equals(fields.get(name));
    }

    /** Returns the pause that the node asks for, or 0. */
    long pauseMillis() throws ProtocolException {
        return fields.containsKey("pauseMillis") ? Math.max(0, Math.min(number("pauseMillis"), PAUSE_MILLIS_MAX)) : 0;
    }

    boolean isFromFollower() {
        return flag("follower");
    }

    FrameReader body() {
        return body;
    }
}
