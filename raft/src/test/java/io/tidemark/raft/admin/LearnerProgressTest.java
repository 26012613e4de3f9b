package io.tidemark.raft.admin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LearnerProgressTest {

    @Test
    void emptyLearnerIsNeverCaughtUp() {
        assertThat(new LearnerProgress(0, 7, 8).isCaughtUp()).isFalse();
    }

    @Test
    void learnerWithoutTheCurrentConfigurationIsNotCaughtUp() {
        assertThat(new LearnerProgress(899, 900, 900).isCaughtUp()).isFalse();
        assertThat(new LearnerProgress(900, 900, 900).isCaughtUp()).isTrue();
    }

    @Test
    void learnerWithTheCurrentConfigurationMayLagSlightly() {
        assertThat(new LearnerProgress(900, 900, 1900).isCaughtUp()).isTrue();
        assertThat(new LearnerProgress(900, 900, 1901).isCaughtUp()).isFalse();
    }
}
