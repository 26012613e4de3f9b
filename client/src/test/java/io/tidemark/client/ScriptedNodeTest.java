package io.tidemark.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.protocol.ErrorKind;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Tests close a scripted node to simulate a node that has ended. */
class ScriptedNodeTest {

    @Test
    void closedNodeRefusesConnectionsAtOnce() throws IOException {
        for (int round = 0; round < 200; round++) {
            ServerAddress address;
            try (ScriptedNode node = ScriptedNode.failing(ErrorKind.HELD, "held")) {
                address = node.address();
                connect(address);
            }
            assertThatThrownBy(() -> connect(address)).isInstanceOf(ConnectException.class);
        }
    }

    private static void connect(ServerAddress address) throws IOException {
        new Socket(address.host(), address.port()).close();
    }
}
