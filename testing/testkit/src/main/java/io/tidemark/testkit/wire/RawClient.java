package io.tidemark.testkit.wire;

import io.tidemark.client.ServerAddress;
import io.tidemark.core.protocol.MalformedFrameException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;

/** A blocking socket that sends frames or arbitrary bytes. */
public final class RawClient implements AutoCloseable {

    private static final int RESPONSE_MILLIS_MAX = 20_000;

    private final Socket socket;
    private final DataInputStream in;

    private RawClient(Socket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(new BufferedInputStream(socket.getInputStream(), 1 << 16));
    }

    public static RawClient connect(InetSocketAddress server) throws IOException {
        Socket socket = new Socket(server.getAddress(), server.getPort());
        return over(socket);
    }

    public static RawClient connect(ServerAddress server) throws IOException {
        return over(new Socket(server.host(), server.port()));
    }

    /** Wraps an open connection, which is closed with the client. */
    public static RawClient over(Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(RESPONSE_MILLIS_MAX);
        return new RawClient(socket);
    }

    public void send(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    public void send(RemotingCommand command) throws IOException {
        send(RemotingFrameCodec.encode(command));
    }

    public RemotingCommand receive() throws IOException, MalformedFrameException {
        return RemotingFrameCodec.decode(receiveFrame());
    }

    /** Returns the next frame without its length word, for any decoder. */
    public ByteBuffer receiveFrame() throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    public RemotingCommand call(RemotingCommand request) throws IOException, MalformedFrameException {
        send(request);
        RemotingCommand response = receive();
        if (response.opaque() != request.opaque()) {
            throw new IllegalStateException(
                    "opaque=" + response.opaque() + " of the response, expected " + request.opaque() + ": " + response);
        }
        return response;
    }

    /** Sends no more; what the server sends can still be read. */
    public void endOutput() throws IOException {
        socket.shutdownOutput();
    }

    /** Discards input until the server closes the connection, and returns the number of bytes. */
    public long awaitClosed() throws IOException {
        long bytes = 0;
        try {
            while (true) {
                in.readByte();
                bytes++;
            }
        } catch (EOFException | SocketException e) {
            return bytes;
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
