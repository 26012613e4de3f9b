package io.tidemark.server.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.client.ServerAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import javax.net.ssl.SSLContext;

/** Asks a node over HTTP. */
public final class HttpTestClient {

    private static final JsonMapper JSON = new JsonMapper();

    private final HttpClient client;
    private final String root;

    public HttpTestClient(InetSocketAddress address) {
        this("http", address, HttpClient.newHttpClient());
    }

    /** One that speaks TLS. */
    HttpTestClient(InetSocketAddress address, SSLContext tls) {
        this("https", address, HttpClient.newBuilder().sslContext(tls).build());
    }

    private HttpTestClient(String scheme, InetSocketAddress address, HttpClient client) {
        this.client = client;
        this.root = scheme + "://" + new ServerAddress(address.getHostString(), address.getPort());
    }

    public HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return send("GET", path);
    }

    HttpResponse<String> get(String path, String authorization) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(root + path))
                .header("Authorization", authorization)
                .build();
        return client.send(request, BodyHandlers.ofString());
    }

    public HttpResponse<String> send(String method, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(root + path))
                .method(method, BodyPublishers.noBody())
                .build();
        return client.send(request, BodyHandlers.ofString());
    }

    /** Returns the response's JSON, whatever the status. */
    public JsonNode json(String path) throws IOException, InterruptedException {
        return JSON.readTree(get(path).body());
    }
}
