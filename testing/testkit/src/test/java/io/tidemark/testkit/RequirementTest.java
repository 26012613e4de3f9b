package io.tidemark.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RequirementTest {

    @ParameterizedTest
    @EnumSource(names = {"MOUNT", "LOOP_DEVICE"})
    void probingARequirementLeavesNoMount(Requirement requirement) throws Exception {
        boolean met = requirement.isMet();

        assertThat(Files.readString(Path.of("/proc/self/mounts"))).doesNotContain("trial-mount");
        assertThat(requirement.isMet()).isEqualTo(met);
    }
}
