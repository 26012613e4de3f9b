package io.tidemark.testkit;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.function.Consumer;

/** The port of a relay or mock server. Its own thread passes each connection to a handler, which must not block. */
public final class Listener implements Closeable {

    private final ServerSocket socket;
    private final Thread acceptor;

    public Listener(ServerSocket socket, Consumer<Socket> handler) {
        this.socket = socket;
        acceptor = new Thread(() -> accept(socket, handler), "accept-on-" + socket.getLocalPort());
        acceptor.setDaemon(true);
        acceptor.start();
    }

    /** Listens on a port of loopback, or on any free one if the port is 0. */
    public static Listener onLoopback(int port, Consumer<Socket> handler) throws IOException {
        return new Listener(new ServerSocket(port, 0, InetAddress.getLoopbackAddress()), handler);
    }

    public int port() {
        return socket.getLocalPort();
    }

    /** Frees the port. The handler gets no connection afterwards, and closes those that it has. */
    @Override
    public void close() throws IOException {
        socket.close();
        // A thread that waits in accept() keeps the port open, and can still get a connection.
        try {
            acceptor.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void accept(ServerSocket socket, Consumer<Socket> handler) {
        try {
            while (true) {
                handler.accept(socket.accept());
            }
        } catch (IOException e) {
            if (!socket.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
