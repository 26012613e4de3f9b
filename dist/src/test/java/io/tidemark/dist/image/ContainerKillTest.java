package io.tidemark.dist.image;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Kills the containers of {@code compose.yaml} under load. Unlike a killed process, a killed container takes its address
 * and its name with it.
 */
@NeedsEngine
class ContainerKillTest {

    private static final Duration GAP_MAX = Duration.ofSeconds(1);
    private static final int LEADER_KILLS = Integer.getInteger("tidemark.test.kills", 3);

    @RegisterExtension
    final ComposeProject project = new ComposeProject();

    @Test
    void noKillLosesACommitAndANodesKillPausesThemForAtMostASecond() throws IOException {
        startWithRocketMq();
        RunningLoad direct = new RunningLoad(project, DirectLoad.class);
        RunningLoad throughBroker = new RunningLoad(project, BrokerLoad.class);
        List<Duration> gaps = new ArrayList<>();

        for (int kill = 0; kill < LEADER_KILLS; kill++) {
            gaps.add(killNode("leader", leader(), direct, throughBroker));
        }
        String leader = leader();
        for (String node : List.of("n1", "n2", "n3")) {
            if (!node.equals(leader)) {
                gaps.add(killNode("follower", node, direct, throughBroker));
            }
        }
        for (String service : List.of("broker", "namesrv")) {
            kill(service);
            start(service);
            throughBroker.check();
        }

        direct.check();
        project.run("docker compose exec n1 tidemark brokers check broker-a --wait 2m");
        assertThat(gaps).allSatisfy(gap -> assertThat(gap).isLessThanOrEqualTo(GAP_MAX));
    }

    private void startWithRocketMq() throws IOException {
        project.useShippedFile();
        project.run("docker compose --profile rocketmq up --detach");
        project.run("docker compose cp namesrv:$(docker compose exec namesrv printenv ROCKETMQ_HOME)/lib rocketmq");
        project.awaitSuccess("docker compose logs broker | grep 'boot success'");
        mqadmin("updateTopic -t " + BrokerLoad.TOPIC);
        mqadmin("updateSubGroup -g " + BrokerLoad.GROUP);
    }

    private void mqadmin(String arguments) {
        project.awaitSuccess("docker compose exec broker sh mqadmin " + arguments
                + " -n namesrv:9876 -b 127.0.0.1:10911 | grep success");
    }

    /** Keeps the node down until both loads have recovered, and returns the gap of the direct one. */
    private Duration killNode(String role, String node, RunningLoad direct, RunningLoad throughBroker)
            throws IOException {
        throughBroker.check();
        direct.check();
        kill(node);
        Duration gap = direct.check();
        System.out.printf(
                "gap after the kill of the %s %s: %d ms; of synchronous commits at the broker: %d ms%n",
                role, node, gap.toMillis(), throughBroker.check().toMillis());
        start(node);
        project.awaitReady(node);
        return gap;
    }

    private void kill(String service) {
        project.run("docker compose kill " + service);
        assertThat(project.run("docker wait " + project.inspect(service, "{{.Id}}")))
                .isEqualTo("137");
    }

    private void start(String service) {
        assertThat(project.inspect(service, "{{.State.Running}}"))
                .as("the engine restarted %s", service)
                .isEqualTo("false");
        project.run("docker start " + project.inspect(service, "{{.Id}}"));
    }

    private String leader() {
        return project.awaitSuccess(
                "docker compose exec n1 tidemark cluster status --output csv 2>&1 | grep ,LEADER, | grep -o '^n[123]'");
    }
}
