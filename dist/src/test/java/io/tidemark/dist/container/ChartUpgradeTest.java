package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Upgrades of a release with three nodes. */
@Tag("slow")
class ChartUpgradeTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas=1                             | would delete the pods tidemark-1, tidemark-2.
            replicas=1,removedMembers={tidemark-2} | would delete the pods tidemark-1.
            replicas=3,removedMembers={tidemark-2} | removedMembers lists tidemark-2
            fullnameOverride=offsets               | would delete the StatefulSet tidemark
            """)
    void rejectsValuesThatDeleteMembers(String values, String message) throws IOException {
        EndedProgram helm = upgrade(values);

        assertThat(helm.code()).isNotZero();
        assertThat(helm.said()).contains(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            logFormat=json                         | 3
            replicas=5                             | 5
            replicas=2,removedMembers={tidemark-2} | 2
            """)
    void acceptsValuesThatKeepAllMembers(String values, int replicas) throws IOException {
        assertThat(upgrade(values).requireSuccess()).contains("replicas: " + replicas);
    }

    private EndedProgram upgrade(String values) throws IOException {
        Tools.assumeInstalled("helm");
        try (KubernetesApi api = new KubernetesApi(directory)) {
            api.apply();
            return api.render(Path.of(Release.CHART), "--is-upgrade", "--set=" + values);
        }
    }
}
