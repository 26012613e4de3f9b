package io.tidemark.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.tidemark.server.access.Caller;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The response to one HTTP request; for HEAD, the codec omits the body. Confined to the handling thread. */
public final class HttpReply {

    private static final JsonMapper JSON = new JsonMapper();

    /**
     * Lets a browser load and run only this node's files, and forbids framing by other sites. The hash is that of the one inline
     * script of index.html.
     */
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'self'; script-src 'self' 'sha256-oGKgPRxN9PvlYzkSrHTgemJRs1Y1Zlbwi5KIZo7DpY0=';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /** Timeout for the client to read a response, in seconds. */
    private static final int WRITE_SECONDS_MAX = 30;

    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
            .withZone(ZoneOffset.UTC);

    private final Channel channel;
    private final HttpHeaders headers = new DefaultHttpHeaders();
    private boolean begun;

    HttpReply(Channel channel) {
        this.channel = channel;
    }

    /** Returns the client at the other end of the connection, without an account. */
    Caller client() {
        return Caller.at(channel.remoteAddress());
    }

    /** Sets a response header. Must be called before the response is sent. */
    void header(CharSequence name, CharSequence value) {
        headers.set(name, value);
    }

    /**
     * Responds with JSON.
     *
     * @param body a record, whose components become JSON members in declaration order
     */
    public void json(int status, Object body) throws IOException {
        byte[] text;
        try {
            text = JSON.writeValueAsBytes(body);
        } catch (JacksonException e) {
            throw new IllegalStateException("cannot be written as JSON: " + body.getClass(), e);
        }
        send(status, "application/json", text);
    }

    /** Responds with {@code {"error": why}}. */
    void error(int status, String why) throws IOException {
        json(status, new Failure(why));
    }

    /** Replies with 401, which makes a browser ask for credentials. */
    void unauthorized(String why) throws IOException {
        header(HttpHeaderNames.WWW_AUTHENTICATE, "Basic realm=\"Tidemark\", charset=\"UTF-8\"");
        error(401, why);
    }

    private record Failure(String error) {}

    /** Responds with UTF-8 text. */
    public void text(int status, String contentType, String text) throws IOException {
        send(status, contentType, text.getBytes(UTF_8));
    }

    /**
     * Sends the response and waits until it is written to the socket. Its headers forbid caching, MIME sniffing and
     * cross-origin use.
     */
    void send(int status, String contentType, byte[] body) throws IOException {
        begun = true;
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status), Unpooled.wrappedBuffer(body));
        response.headers()
                .set(headers)
                .set(HttpHeaderNames.DATE, DATE.format(Instant.now()))
                .set(HttpHeaderNames.CONTENT_TYPE, contentType)
                .set(HttpHeaderNames.CONTENT_LENGTH, body.length)
                .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
                .set("X-Content-Type-Options", "nosniff")
                .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, CONTENT_SECURITY_POLICY)
                .set("Cross-Origin-Resource-Policy", "same-origin");
        ChannelFuture written = channel.writeAndFlush(response);
        if (!written.awaitUninterruptibly(WRITE_SECONDS_MAX, TimeUnit.SECONDS)) {
            ChannelFuture unused = channel.close();
            throw new IOException("the client did not read the response within " + WRITE_SECONDS_MAX + " s");
        }
        if (!written.isSuccess()) {
            throw new IOException("cannot write the response", written.cause());
        }
    }

    /** Returns whether sending has started, so that no other response is possible. */
    boolean hasBegun() {
        return begun;
    }
}
