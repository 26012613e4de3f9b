package io.tidemark.server.remoting;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class RateLimitedLogTest {

    private final RateLimitedLog log = new RateLimitedLog(LoggerFactory.getLogger(RateLimitedLogTest.class));

    @Test
    void writeEmitsOneLineForAllWarningsSinceTheLastWrite() {
        try (CapturedLog captured = new CapturedLog(RateLimitedLogTest.class)) {
            log.write();
            log.warn("a");
            assertThat(captured.lines()).isEmpty();

            log.write();
            log.warn("b");
            log.warn("c");
            log.warn("d");
            log.write();
            log.write();

            assertThat(captured.lines()).containsExactly("a", "d (and 2 similar lines suppressed)");
        }
    }
}
