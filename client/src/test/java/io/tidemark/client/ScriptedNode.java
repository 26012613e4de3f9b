package io.tidemark.client;

import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.MalformedFrameException;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RemotingFrameCodec;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A node on loopback with scripted responses, and one thread per connection. */
public final class ScriptedNode implements AutoCloseable {

    /** What the node does with a request. */
    public interface Behaviour {
        void on(RemotingCommand request, Peer peer) throws IOException;
    }

    private final Behaviour behaviour;
    private final ServerSocket listener;
    private final Thread acceptor;
    private final List<Closeable> sockets = new CopyOnWriteArrayList<>();
    private final List<RemotingCommand> requests = new CopyOnWriteArrayList<>();

    public ScriptedNode(Behaviour behaviour) {
        this.behaviour = behaviour;
        try {
            listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        acceptor = start("accept", this::accept);
    }

    /** Returns a node that responds to every request with this error. */
    public static ScriptedNode failing(ErrorKind kind, String remark) {
        return new ScriptedNode((request, peer) -> peer.send(RemotingCommand.response(
                request, kind.code(), remark, AnswerHeader.error(kind).toFields())));
    }

    public ServerAddress address() {
        return new ServerAddress("127.0.0.1", listener.getLocalPort());
    }

    /** All requests that came so far. */
    public List<RemotingCommand> requests() {
        return requests;
    }

    /** Closes the connections, and then drops every SYN as a vanished host does, with a listener whose backlog is full. */
    public void vanish() throws IOException {
        stopListening();
        List<Closeable> connections = List.copyOf(sockets);
        ServerSocket full = new ServerSocket(listener.getLocalPort(), 1, listener.getInetAddress());
        sockets.add(full);
        for (int i = 0; i < 4; i++) {
            SocketChannel filler = SocketChannel.open();
            sockets.add(filler);
            filler.configureBlocking(false);
            filler.connect(full.getLocalSocketAddress());
        }
        for (Closeable connection : connections) {
            connection.close();
        }
    }

    @Override
    public void close() throws IOException {
        stopListening();
        for (Closeable socket : sockets) {
            socket.close();
        }
    }

    private void stopListening() throws IOException {
        listener.close();
        // A thread that waits in accept() keeps the port open, and can still get a connection.
        try {
            acceptor.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void accept() throws IOException {
        while (true) {
            Socket socket = listener.accept();
            sockets.add(socket);
            start("serve", () -> serve(socket));
        }
    }

    private void serve(Socket socket) throws IOException {
        try (socket) {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            Peer peer = new Peer(socket);
            while (true) {
                byte[] frame = in.readNBytes(in.readInt());
                RemotingCommand request = RemotingFrameCodec.decode(ByteBuffer.wrap(frame));
                requests.add(request);
                behaviour.on(request, peer);
            }
        } catch (MalformedFrameException e) {
            throw new IOException(e);
        }
    }

    private interface Loop {
        void run() throws IOException;
    }

    private static Thread start(String name, Loop loop) {
        Thread thread = new Thread(
                () -> {
                    try {
                        loop.run();
                    } catch (SocketException | EOFException e) {
                        // The test or its client closed it: the end of this thread.
                        return;
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                "scripted-node-" + name);
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    /** The client's end of a connection. */
    public static final class Peer {

        private final Socket socket;

        private Peer(Socket socket) {
            this.socket = socket;
        }

        public void send(RemotingCommand response) throws IOException {
            sendBytes(RemotingFrameCodec.encode(response));
        }

        public void sendBytes(byte[] bytes) throws IOException {
            socket.getOutputStream().write(bytes);
        }

        public void disconnect() throws IOException {
            socket.close();
        }
    }
}
