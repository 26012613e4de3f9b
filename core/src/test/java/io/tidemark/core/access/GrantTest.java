package io.tidemark.core.access;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GrantTest {

    @Test
    void popRetryTopicHasThePermissionOfItsTopic() {
        Grant commit = new Grant(NamePattern.of("orders"), NamePattern.of("billing"), Permission.COMMIT);
        Grant deny = new Grant(NamePattern.of("refunds"), NamePattern.of("billing"), Permission.DENY);

        assertThat(commit.allows(Permission.COMMIT, "%RETRY%billing+orders", "billing"))
                .isTrue();
        assertThat(commit.allows(Permission.COMMIT, "%RETRY%billing+refunds", "billing"))
                .isFalse();
        assertThat(deny.denies("%RETRY%billing+refunds", "billing")).isTrue();
        assertThat(deny.denies("%RETRY%billing+orders", "billing")).isFalse();
    }
}
