package io.tidemark.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * A reverse proxy that serves nodes below {@code /tidemark}, and sends each request to the next node. Like an Ingress with a
 * rewrite rule, it does not redirect a path that lacks the trailing slash.
 */
final class PrefixProxy implements AutoCloseable {

    static final String PREFIX = "/tidemark";

    /** A response of the proxy itself, for the paths that it applies to. */
    private record Own(Predicate<String> applies, int status, String body) {}

    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicInteger requests = new AtomicInteger();
    private final List<ServedPage> nodes;
    private final HttpServer server;
    private volatile Own own = new Own(path -> false, 0, "");

    PrefixProxy(ServedPage... nodes) throws IOException {
        this.nodes = List.of(nodes);
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Returns the address of the prefix, followed by some text. */
    URI address(String rest) {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + PREFIX + rest);
    }

    /** Makes the proxy respond by itself to the paths that match. A redirect leads to its login page. */
    void intercept(Predicate<String> paths, int status, String body) {
        own = new Own(paths, status, body);
    }

    void forwardAll() {
        intercept(path -> false, 0, "");
    }

    private void handle(HttpExchange exchange) throws IOException {
        String target = exchange.getRequestURI().toString();
        Own now = own;
        if (!target.startsWith(PREFIX)) {
            respond(exchange, 404, "<h1>Another application</h1>");
        } else if (now.applies().test(target)) {
            exchange.getResponseHeaders().set("Location", "/login");
            respond(exchange, now.status(), now.body());
        } else {
            forward(exchange, target.substring(PREFIX.length()).replaceFirst("^/?", "/"));
        }
    }

    private void forward(HttpExchange exchange, String target) throws IOException {
        ServedPage node = nodes.get(requests.getAndIncrement() % nodes.size());
        HttpResponse<byte[]> response;
        try {
            response = client.send(HttpRequest.newBuilder(node.address(target)).build(), BodyHandlers.ofByteArray());
        } catch (IOException nodeIsDown) {
            respond(exchange, 502, "<h1>502 Bad Gateway</h1>");
            return;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for a node", e);
        }
        exchange.getResponseHeaders().putAll(response.headers().map());
        send(exchange, response.statusCode(), response.body());
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        exchange.getResponseHeaders().set("Content-Type", body.startsWith("{") ? "application/json" : "text/html");
        send(exchange, status, body.getBytes(UTF_8));
    }

    private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
