package io.tidemark.failover.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class TornReplacementTest {

    private static final String FIRST = "openat(AT_FDCWD, \"/n1/consumerOffset.json.tmp\", O_WRONLY|O_CREAT) = 8";

    @Test
    void replacementSpansTwoFirstCallsAndIgnoresSignals() {
        List<String> lines = List.of(
                "close(7) = 0",
                FIRST,
                "--- SIGSEGV {si_signo=SIGSEGV, si_code=SEGV_ACCERR, si_addr=0x7f0000000000} ---",
                "openat(AT_FDCWD, \"/n1/consumerOffset.json.tmp\", O_WRONLY) = 8",
                "fsync(8) = 0",
                "rename(\"/n1/consumerOffset.json.tmp\", \"/n1/consumerOffset.json\") = 0",
                FIRST,
                "fsync(9) = 0");

        assertThat(TornReplacement.firstReplacement(lines)).containsExactly("openat", "openat", "fsync", "rename");
    }

    @Test
    void incompleteReplacementThrows() {
        assertThatThrownBy(() -> TornReplacement.firstReplacement(List.of(FIRST, "fsync(8) = 0")))
                .isInstanceOf(IllegalStateException.class);
    }
}
