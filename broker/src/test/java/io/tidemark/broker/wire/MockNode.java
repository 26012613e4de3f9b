package io.tidemark.broker.wire;

import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.MalformedFrameException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import io.tidemark.testkit.Listener;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/** A server on loopback that responds to each request with scripted bytes. Thread-safe. */
public final class MockNode implements AutoCloseable {
    static final String HOST = "127.0.0.1";

    /** The received frames, each with its length word. */
    final List<byte[]> requests = new CopyOnWriteArrayList<>();

    final List<Socket> connections = new CopyOnWriteArrayList<>();

    public volatile Function<RemotingCommand, byte[]> script = MockNode::noClaim;

    /** Whether new connections are read from. If not, they are only accepted. */
    volatile boolean reading = true;

    private final Listener listener;

    public MockNode() throws IOException {
        this(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
    }

    MockNode(ServerSocket socket) {
        listener = new Listener(socket, this::accept);
    }

    /** Connects as broker-a. Each setting is {@code key=value}. */
    public static Tidemark connect(String servers, String... settings) {
        return new ClusterConnection(settings(servers, settings), "broker-a");
    }

    static PluginSettings settings(String servers, String... settings) {
        Properties conf = new Properties();
        conf.setProperty("tidemarkServers", servers);
        conf.setProperty("tidemarkRequestTimeoutMillis", "60000");
        for (String setting : settings) {
            String[] parts = setting.split("=", 2);
            conf.setProperty(parts[0], parts[1]);
        }
        return Objects.requireNonNull(PluginSettings.load(conf, new Properties()));
    }

    static byte[] noClaim(RemotingCommand request) {
        return RemotingFrameCodec.encode(RemotingCommand.response(request, 0, null, ExtFields.of("token", "0")));
    }

    public static Function<RemotingCommand, byte[]> error(int code, String kind, String remark) {
        ExtFields fields = kind.isEmpty() ? ExtFields.EMPTY : ExtFields.of("errorKind", kind);
        return request -> RemotingFrameCodec.encode(RemotingCommand.response(request, code, remark, fields));
    }

    public String address() {
        return HOST + ":" + listener.port();
    }

    private void accept(Socket socket) {
        connections.add(socket);
        if (reading) {
            new Thread(() -> serve(socket), "mock-connection").start();
        }
    }

    private void serve(Socket socket) {
        try (socket) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            while (true) {
                int length = in.readInt();
                byte[] frame = ByteBuffer.allocate(4 + length).putInt(length).array();
                in.readFully(frame, 4, length);
                requests.add(frame);
                RemotingCommand request = RemotingFrameCodec.decode(
                        ByteBuffer.wrap(frame, 4, length).slice());
                socket.getOutputStream().write(script.apply(request));
            }
        } catch (IOException disconnected) {
            // The client reports the failure, if it is one.
        } catch (MalformedFrameException e) {
            throw new AssertionError("the plug-in sent a malformed frame", e);
        }
    }

    void dropConnections() throws IOException {
        for (Socket socket : connections) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        dropConnections();
    }
}
