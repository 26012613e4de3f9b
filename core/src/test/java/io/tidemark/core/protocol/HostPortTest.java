package io.tidemark.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {

    @ParameterizedTest
    @CsvSource({
        "store1.example:1, store1.example, 1",
        "tm_4:10912, tm_4, 10912",
        "10.0.0.4:65535, 10.0.0.4, 65535",
        "[::1]:10912, ::1, 10912",
        "[fe80::1%eth0.100]:10912, fe80::1%eth0.100, 10912"
    })
    void addressSurvivesARoundTrip(String text, String host, int port) {
        assertThat(HostPort.parse(text)).contains(new HostPort(host, port));
        assertThat(new HostPort(host, port)).hasToString(text);
        assertThat(HostPort.isHost(host)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"h", ":1", "h:0", "h:65536", "a=b:1", "h%e0:1", "::1:7", "[:7", "[h]:7", "[::1%]:7"})
    void invalidAddressIsNotParsed(String text) {
        assertThat(HostPort.parse(text)).isEmpty();
    }
}
