package io.tidemark.dist.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker in a stock image, and a site of {@code bin/site}, whose nodes require TLS and an account. */
@NeedsEngine
class SiteBrokerTest {

    @RegisterExtension
    final ComposeProject project = new ComposeProject();

    @BeforeEach
    void writeSite() throws IOException {
        project.use(Manual.code("services:"), "site.yaml");
        project.run("tar -xzf '" + System.getProperty("tidemark.package") + "' --strip-components=1");
        project.run("bin/site site --nodes tm1,tm2,tm3 --brokers broker-a; cp -a site/brokers .");
    }

    @Test
    void theManualsRecipeProtectsAnUnprivilegedBroker() throws IOException {
        project.run("docker compose up --detach tm1 tm2 tm3 namesrv");
        project.run("docker compose exec tm1 tidemark cluster form --execute --timeout 300");
        assertThat(
                        project.awaitSuccess(
                                "docker compose exec -e TIDEMARK_HTTP_PORT=7913 -e TIDEMARK_TLS_HTTP_ENABLE=true tm1 healthcheck"))
                .contains("\"ready\":true")
                .doesNotContain("verify error");

        project.run(Manual.code("sudo install").replace("sudo ", ""));
        project.run("docker compose up --detach broker");
        project.awaitSuccess("docker compose exec tm1 tidemark brokers list | grep -i 'broker-a.*observ'");
        assertThat(project.run("docker compose exec broker id -u")).isEqualTo("3000");

        project.run("sed -i s/mode=observe/mode=full/ compose.yaml; docker compose up --detach broker");
        project.awaitSuccess("docker compose exec tm1 tidemark brokers check broker-a | grep -w PROTECTED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw", "ro"})
    void theInstallScriptRejectsAMountedFileBeforeItChangesAnything(String access) {
        String output = project.run("""
                echo brokerName=broker-a >broker.conf
                docker compose run --user 0 --volume "$PWD/brokers:/brokers" --volume "$PWD/broker.conf:/home/broker.conf:%s" \\
                    namesrv sh -c '! /brokers/install $ROCKETMQ_HOME /home/broker.conf && ! find /home | grep tidemark'
                """.formatted(access));

        assertThat(output).contains("/home/broker.conf is mounted", "containers.md", "Nothing was changed");
    }
}
