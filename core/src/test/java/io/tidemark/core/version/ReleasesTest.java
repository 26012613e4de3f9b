package io.tidemark.core.version;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReleasesTest {

    @Test
    void thePredecessorAndAllLaterReleasesAreSupported() {
        assertThat(new String[] {Releases.OLDEST_SUPPORTED, BuildVersion.CURRENT, "0.100.0", "1.0.0-SNAPSHOT"})
                .allMatch(Releases::isSupported);
        assertThat(new String[] {"", "0.1.0-SNAPSHOT", "0.7.0", "0.7.12"}).noneMatch(Releases::isSupported);
    }
}
