package io.tidemark.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tidemark.raft.start.Troubles;
import io.tidemark.server.remoting.RocketMqRequests;
import io.tidemark.server.remoting.ServedStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.rocketmq.acl.common.AclClientRPCHook;
import org.apache.rocketmq.acl.common.SessionCredentials;
import org.apache.rocketmq.client.exception.MQBrokerException;
import org.apache.rocketmq.common.message.MessageQueue;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyRemotingClient;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.SerializeType;
import org.apache.rocketmq.tools.admin.DefaultMQAdminExt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** RocketMQ's own clients, 5.5.0, with {@code AclClientRPCHook}, which they use unmodified. */
class RocketMqAccountsTest {

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final String SECRET = "q7/Gc2Rk0aXwN1pV";

    @TempDir
    static Path directory;

    /** One for all tests: its shutdown takes seconds. */
    static final NettyRemotingClient CLIENT = new NettyRemotingClient(new NettyClientConfig());

    static ServedStore served;
    static String address;

    @BeforeAll
    static void start() throws Exception {
        Path accounts = Files.writeString(directory.resolve("accounts.conf"), """
                billing.secretKey=%1$s
                billing.orders@billing=COMMIT
                ops.secretKey=%1$s
                ops.*@*=ADMIN
                """.formatted(SECRET));
        served = new ServedStore(ServedStore.defaults(), AccessControl.by(accounts, new Troubles()));
        address = "127.0.0.1:" + served.listener.address().getPort();
        CLIENT.registerRPCHook(new AclClientRPCHook(new SessionCredentials("billing", SECRET, "a token")));
        CLIENT.start();
    }

    @AfterAll
    static void stop() throws Exception {
        CLIENT.shutdown();
        served.close();
    }

    @ParameterizedTest
    @EnumSource(SerializeType.class)
    void consumerCommitsAndReadsWithinItsPermissions(SerializeType type) throws Exception {
        int queueId = type.getCode();
        assertThat(CLIENT.invokeSync(address, orders("billing").commit(type, queueId, 17), TIMEOUT_MILLIS)
                        .getCode())
                .isZero();
        assertThat(CLIENT.invokeSync(address, orders("billing").query(type, queueId), TIMEOUT_MILLIS)
                        .getExtFields())
                .containsEntry("offset", "17");

        CLIENT.invokeOneway(address, orders("billing").commit(type, queueId, 18), TIMEOUT_MILLIS);
        await().untilAsserted(() -> assertThat(
                        CLIENT.invokeSync(address, orders("billing").query(type, queueId), TIMEOUT_MILLIS)
                                .getExtFields())
                .containsEntry("offset", "18"));
    }

    @ParameterizedTest
    @EnumSource(SerializeType.class)
    void forbiddenRequestIsRejectedWithTheReason(SerializeType type) throws Exception {
        RemotingCommand response = CLIENT.invokeSync(address, orders("payroll").commit(type, 0, 1), TIMEOUT_MILLIS);

        assertThat(response.getCode()).isEqualTo(16);
        assertThat(response.getRemark()).isEqualTo("account=billing lacks the permission COMMIT for orders@payroll");
    }

    @Test
    void adminToolsSignTheirRequests() throws Exception {
        MessageQueue queue = new MessageQueue("orders", ServedStore.BROKER, 7);
        DefaultMQAdminExt tool =
                new DefaultMQAdminExt(new AclClientRPCHook(new SessionCredentials("ops", SECRET)), TIMEOUT_MILLIS);
        DefaultMQAdminExt forged = new DefaultMQAdminExt(
                new AclClientRPCHook(new SessionCredentials("ops", "another secret")), TIMEOUT_MILLIS);
        tool.setInstanceName("tool");
        forged.setInstanceName("forged");
        for (DefaultMQAdminExt each : new DefaultMQAdminExt[] {tool, forged}) {
            each.setNamesrvAddr(address);
            each.start();
        }
        try {
            tool.updateConsumeOffset(address, "audit", queue, 5);
            assertThat(tool.examineConsumeStats(address, "audit", "orders", TIMEOUT_MILLIS)
                            .getOffsetTable())
                    .hasEntrySatisfying(
                            queue,
                            offsets -> assertThat(offsets.getConsumerOffset()).isEqualTo(5));
            assertThatThrownBy(() -> forged.updateConsumeOffset(address, "audit", queue, 6))
                    .isInstanceOf(MQBrokerException.class)
                    .hasMessageContaining("AccessKey=ops")
                    .hasMessageNotContaining(SECRET);
        } finally {
            tool.shutdown();
            forged.shutdown();
        }
    }

    private static RocketMqRequests orders(String group) {
        return new RocketMqRequests("orders", group);
    }
}
