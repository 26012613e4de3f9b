package io.tidemark.client;

import static io.tidemark.client.Orders.at;
import static io.tidemark.client.Orders.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.protocol.ErrorKind;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Two members on loopback for one test: at first {@code n1} leads, and {@code n2} follows it. */
final class ScriptedCluster implements AfterEachCallback {

    /** Longer than any test takes, where no deadline may pass. */
    static final Duration LONG = Duration.ofSeconds(50);

    /** A deadline that is to pass, though not before the client is connected. */
    static final Duration SHORT = Duration.ofSeconds(2);

    final ScriptedMember n1 = new ScriptedMember("n1");
    final ScriptedMember n2 = new ScriptedMember("n2");

    ScriptedCluster() {
        n1.leads();
        n2.follows(n1);
    }

    /** On a busy machine, loading the classes takes longer than the deadlines that are to pass. */
    static void loadClasses() throws Exception {
        try (ScriptedMember node = new ScriptedMember("n0");
                TidemarkClient client = TidemarkClient.builder()
                        .servers(node.address())
                        .deadline(LONG)
                        .build()) {
            node.leads();
            assertThat(client.commit(at(0, 1))).isEqualTo(1);
            node.rejects(ErrorKind.HELD);
            assertThatThrownBy(() -> client.fetch(key(0))).isInstanceOf(HeldException.class);
        }
    }

    /** A client of both members, whose deadline does not pass. */
    TidemarkClientBuilder client() {
        return TidemarkClient.builder().servers(n1.address(), n2.address()).deadline(LONG);
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        n1.close();
        n2.close();
    }
}
