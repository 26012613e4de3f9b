package io.tidemark.testkit.load;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tidemark.client.UnavailableException;
import io.tidemark.testkit.cluster.LocalCluster;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RoamingConnectionTest {
    @Test
    void onlyProbesANodeUntilItListensAgain(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster =
                        new LocalCluster(directory, List.of("127.0.0.1"), (logs, tmp, options) -> List.of());
                RoamingConnection connection =
                        new RoamingConnection(cluster::nodes, cluster.node("n1"), new Random(1))) {
            Throwable first = catchThrowable(connection::open);

            assertThatThrownBy(connection::open)
                    .isInstanceOf(UnavailableException.class)
                    .isSameAs(first);

            try (ServerSocket listener = new ServerSocket()) {
                listener.bind(new InetSocketAddress(
                        InetAddress.getLoopbackAddress(),
                        connection.node().address().port()));
                assertThatCode(connection::open).doesNotThrowAnyException();
            }
        }
    }
}
