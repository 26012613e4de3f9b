package io.tidemark.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import org.junit.jupiter.api.Test;

class CallerTest {

    @Test
    void callerIsIdentifiedByAddressWithoutPort() throws UnknownHostException {
        Caller caller = Caller.at(new InetSocketAddress(InetAddress.getByAddress("host", new byte[] {10, 0, 0, 7}), 1));

        assertThat(caller.address()).isEqualTo("10.0.0.7");
        assertThat(caller.isAnonymous()).isTrue();
        assertThat(caller.as("billing")).isEqualTo(new Caller("billing", "10.0.0.7", ""));
    }

    @Test
    void callerWithoutAnAddressIsNotTheNodeItself() {
        assertThat(Caller.at(null)).isNotEqualTo(Caller.NODE);
    }
}
