package io.tidemark.testkit.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.testkit.cluster.ClusterNode;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.CRC32;

/**
 * An unauthenticated client of the Raft port. It writes raw frames of bolt's protocol 2, version 2.
 *
 * <pre>
 * request   2  2  type  code:2  1  id:4  codec  switches  timeout:4  lengths:2,2,4  class  content  crc:4
 * response  2  2  type  code:2  1  id:4  codec  switches  status:2   lengths:2,2,4  class  header  content  [crc:4]
 * </pre>
 */
public final class RaftPortClient implements AutoCloseable {

    /** Bolt's id for Hessian, its only built-in serialization. A custom serializer for a class overrides it. */
    public static final int HESSIAN = 1;

    private static final int REQUEST_HEADER_BYTES = 24;
    private static final int SWITCHES_AT = 11;
    private static final byte HAS_CHECKSUM = 1;
    private static final byte REQUEST = 1;
    private static final short RPC_REQUEST = 1;
    private static final int RESPONSE_MILLIS_MAX = 3_000;
    private static final int CONTENT_BYTES_MAX = 1 << 20;

    private final AtomicInteger ids = new AtomicInteger();
    private final Socket socket;
    private final DataInputStream in;

    /**
     * The response to a request.
     *
     * @param status 0 if a processor responded
     * @param className the response's class
     * @param content its bytes, one per character
     */
    public record Answer(int status, String className, String content) {

        /** Whether this text is in the content, whatever its format. */
        public boolean says(String text) {
            return content.contains(text);
        }
    }

    private RaftPortClient(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    public static RaftPortClient connect(ClusterNode node) throws IOException {
        int colon = node.raftAddress().lastIndexOf(':');
        Socket socket = new Socket(
                node.raftAddress().substring(0, colon),
                Integer.parseInt(node.raftAddress().substring(colon + 1)));
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(RESPONSE_MILLIS_MAX);
        return new RaftPortClient(socket);
    }

    /**
     * Sends a request and waits for its response.
     *
     * @param className the request's class, which selects its processor
     * @param content any bytes, whatever the class is
     * @throws java.io.EOFException if the node closes the connection instead
     */
    public Answer call(String className, int codec, byte[] content) throws IOException {
        byte[] name = className.getBytes(UTF_8);
        int id = ids.incrementAndGet();
        ByteBuffer frame = ByteBuffer.allocate(REQUEST_HEADER_BYTES + name.length + content.length + Integer.BYTES)
                .put((byte) 2)
                .put((byte) 2)
                .put(REQUEST)
                .putShort(RPC_REQUEST)
                .put((byte) 1)
                .putInt(id)
                .put((byte) codec)
                .put(HAS_CHECKSUM)
                .putInt(RESPONSE_MILLIS_MAX)
                .putShort((short) name.length)
                .putShort((short) 0)
                .putInt(content.length)
                .put(name)
                .put(content);
        CRC32 checksum = new CRC32();
        checksum.update(frame.array(), 0, frame.position());
        socket.getOutputStream().write(frame.putInt((int) checksum.getValue()).array());
        return receive(id);
    }

    private Answer receive(int id) throws IOException {
        byte[] fixed = new byte[12];
        in.readFully(fixed);
        int responseId = ByteBuffer.wrap(fixed).getInt(6);
        int status = in.readShort();
        byte[] name = new byte[in.readUnsignedShort()];
        byte[] header = new byte[in.readUnsignedShort()];
        int length = in.readInt();
        if (responseId != id || length < 0 || length > CONTENT_BYTES_MAX) {
            throw new IOException("id=%d bytes=%d of a response, expected id=%d".formatted(responseId, length, id));
        }
        byte[] content = new byte[length];
        in.readFully(name);
        in.readFully(header);
        in.readFully(content);
        if ((fixed[SWITCHES_AT] & HAS_CHECKSUM) != 0) {
            in.skipNBytes(Integer.BYTES);
        }
        return new Answer(status, new String(name, UTF_8), new String(content, ISO_8859_1));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
