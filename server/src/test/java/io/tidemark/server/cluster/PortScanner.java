package io.tidemark.server.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.tidemark.client.ServerAddress;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocketFactory;

/** A client without a certificate. It sends a node's ports what a network scanner sends, and checks the responses. */
final class PortScanner {

    private static final int RESPONSE_MILLIS_MAX = 20_000;

    /** The length of a TLS alert, which is all that a client without TLS may receive. */
    private static final int ALERT_BYTES = 7;

    private static final String HTTP_REQUEST = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";

    /** Programs and their versions, names of the code, and places on the disk. */
    private static final Pattern TELLING = Pattern.compile(
            "(?im)^(server|via|x-powered-by):|java|netty|exception|io\\.tidemark|\\bat \\S+\\(|/(tmp|var|opt|etc|home)/|0\\.1\\.0");

    private static final List<String> ODD_REQUESTS = List.of(
            "GET /admin HTTP/1.1\r\n",
            "GET /api/v1/groups?max=x HTTP/1.1\r\n",
            "GET /page/..%2f..%2f..%2fetc/passwd HTTP/1.1\r\n",
            "GET /%zz HTTP/1.1\r\n",
            "HEAD /server-status HTTP/1.1\r\n",
            "TRACE / HTTP/1.1\r\n",
            "OPTIONS * HTTP/1.1\r\n",
            "PUT /api/v1/groups/billing HTTP/1.1\r\n",
            "CONNECT example.com:443 HTTP/1.1\r\n",
            "PROPFIND / HTTP/1.1\r\n",
            "hello\r\n");

    private final SSLSocketFactory tls;

    PortScanner() throws GeneralSecurityException {
        SSLContext trustingAll = SSLContext.getInstance("TLS");
        trustingAll.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        tls = trustingAll.getSocketFactory();
    }

    /** Fails if a port reveals more than it must. */
    void requireNothingRevealed(ClusterNode node) throws IOException {
        for (ServerAddress port : List.of(node.address(), ServerAddress.parse(node.raftAddress()))) {
            assertThat(ask(port, false, "")).isEmpty();
            assertThat(ask(port, false, HTTP_REQUEST)).hasSizeLessThanOrEqualTo(ALERT_BYTES);
            assertThat(ask(port, true, HTTP_REQUEST)).isEmpty();
        }
        assertThat(ask(node.httpAddress(), false, HTTP_REQUEST)).hasSizeLessThanOrEqualTo(ALERT_BYTES);
        for (String request : ODD_REQUESTS) {
            assertThat(ask(node.httpAddress(), true, request + "Cookie: secret\r\nConnection: close\r\n\r\n"))
                    .as(request)
                    .startsWith("HTTP/1.1 4")
                    .doesNotContain("secret")
                    .doesNotContainPattern(TELLING);
        }
    }

    /** What comes back until the node ends the connection. */
    private String ask(ServerAddress port, boolean encrypted, String bytes) throws IOException {
        Socket plain = new Socket(port.host(), port.port());
        plain.setSoTimeout(RESPONSE_MILLIS_MAX);
        try (Socket socket = encrypted ? tls.createSocket(plain, port.host(), port.port(), true) : plain) {
            socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
            if (bytes.isEmpty()) {
                socket.shutdownOutput();
            }
            return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
        } catch (SSLException | SocketException e) {
            return ""; // the node ended it while we still spoke, or wants a certificate
        }
    }
}
