package io.tidemark.testkit.wire;

import io.tidemark.client.ServerAddress;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A connection to one node that matches responses to requests, whatever opaques their senders chose, even if a frame is sent
 * twice. Any thread may send; a separate thread reads.
 */
public final class NodeLink implements Closeable {

    private final Socket socket;
    private final AtomicInteger opaques = new AtomicInteger();
    private final Map<Integer, Sent> waiting = new ConcurrentHashMap<>();
    private volatile boolean ended;

    private record Sent(int opaque, CompletableFuture<Frame> response) {}

    private NodeLink(Socket socket) {
        this.socket = socket;
    }

    public static NodeLink open(ServerAddress node) throws IOException {
        Socket socket = new Socket(node.host(), node.port());
        socket.setTcpNoDelay(true);
        NodeLink link = new NodeLink(socket);
        Thread reader = new Thread(link::readResponses, "responses-of-" + node);
        reader.setDaemon(true);
        reader.start();
        return link;
    }

    /** Sends a request after the earlier ones. The future fails if the connection ends first. */
    public CompletableFuture<Frame> send(Frame request) {
        int opaque = opaques.incrementAndGet();
        CompletableFuture<Frame> response = new CompletableFuture<>();
        waiting.put(opaque, new Sent(request.opaque(), response));
        try {
            synchronized (this) {
                request.withOpaque(opaque).write(socket.getOutputStream());
            }
        } catch (IOException e) {
            response.completeExceptionally(e);
        }
        if (ended) {
            failAll(); // the connection may have ended before this request was registered
        }
        return response;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private void readResponses() {
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()))) {
            while (true) {
                Frame response = Frame.read(in);
                Sent sent = waiting.remove(response.opaque());
                if (sent != null) {
                    sent.response.complete(response.withOpaque(sent.opaque));
                }
            }
        } catch (IOException e) {
            ended = true;
            failAll();
        }
    }

    private void failAll() {
        waiting.values().forEach(sent -> sent.response.completeExceptionally(new IOException("the connection ended")));
    }
}
