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

    private static final String STOCK_BROKER = """
            services:
              broker:
                hostname: broker-a
                command: [sh, mqbroker, -n, "namesrv:9876"]
            """;

    @RegisterExtension
    final ComposeProject project = new ComposeProject();

    @BeforeEach
    void writeSite() throws IOException {
        project.use(STOCK_BROKER, "site.yaml");
        project.run("tar -xzf '" + System.getProperty("tidemark.package") + "' --strip-components=1");
        project.run("bin/site site --nodes tm1,tm2,tm3 --brokers broker-a; cp -a site/brokers .");
    }

    @Test
    void theManualsRecipeProtectsAnUnprivilegedBrokerWithoutKillingIt() throws IOException {
        project.run("install -d -o 3000 store; docker compose up --detach");
        project.run("docker compose exec tm1 tidemark cluster form --execute --timeout 300");
        assertThat(
                        project.awaitSuccess(
                                "docker compose exec -e TIDEMARK_HTTP_PORT=7913 -e TIDEMARK_TLS_HTTP_ENABLE=true tm1 healthcheck"))
                .contains("\"ready\":true")
                .doesNotContain("verify error");
        project.awaitSuccess("docker compose logs broker | grep 'boot success'");

        project.run(Manual.code("sudo install").replace("sudo ", ""));
        project.edit(Manual.code("services:"));
        replaceBroker(Manual.code("exec broker sh mqshutdown"));
        project.awaitSuccess("docker compose exec tm1 tidemark brokers list | grep -i 'broker-a.*observ'");
        assertThat(project.run("docker compose exec broker id -u")).isEqualTo("3000");

        replaceBroker(Manual.code("mode=full/"));
        project.awaitSuccess("docker compose exec tm1 tidemark brokers check broker-a | grep -w PROTECTED");
    }

    /** Only a clean stop deletes the store's file abort. The next broker logs whether it has found that file. */
    private void replaceBroker(String commands) throws IOException {
        project.run("test -e store/abort");
        String before = project.inspect("broker", "{{.Id}}");

        project.run(commands);

        assertThat(project.inspect("broker", "{{.Id}}")).isNotEqualTo(before);
        project.awaitSuccess("docker compose logs broker | grep 'boot success'");
        assertThat(project.run(Manual.code("grep -o 'last shutdown"))).isEqualTo("last shutdown normally");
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
