package io.tidemark.broker.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.broker.sync.table.RowNames;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.common.topic.TopicValidator;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.apache.rocketmq.remoting.protocol.subscription.SubscriptionGroupConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The hook of request 15 without Tidemark, in RocketMQ's real classes. */
@Tag("system")
class FailingCommitHookTest {
    private static final String TOPIC = TopicValidator.RMQ_SYS_SELF_TEST_TOPIC;
    private static final String GROUP = MixAll.SELF_TEST_CONSUMER_GROUP;

    @ParameterizedTest
    @CsvSource({"full, 1", "observe, 0"})
    void theBrokerStoresTheOffsetAndOnlyAnObserverReportsSuccess(String mode, int code, @TempDir Path store)
            throws Exception {
        try (Socket absentServer = new Socket()) {
            absentServer.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            // RocketMQ finds the plug-in on the class path.
            try (LoadedBroker broker = new LoadedBroker(store, conf(mode, absentServer.getLocalPort()))) {
                RemotingCommand response = broker.process(connection(true), commit(TOPIC, GROUP, 7));

                assertThat(broker.offset(TOPIC, GROUP, 0)).isEqualTo(7);
                assertThat(response.getCode()).as("%s", response).isEqualTo(code);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommitToARowThatTidemarkDoesNotKeepSucceeds(boolean hookFails, @TempDir Path store) throws Exception {
        try (Socket absentServer = new Socket()) {
            absentServer.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            try (LoadedBroker broker = new LoadedBroker(store, conf("full", absentServer.getLocalPort()))) {
                for (String row :
                        List.of("%LMQ%sensor@" + GROUP, TOPIC + "@CID_RMQ_SYS_TRANS", TOPIC + "@billing.v2")) {
                    SubscriptionGroupConfig group = new SubscriptionGroupConfig();
                    group.setGroupName(RowNames.group(row));
                    broker.controller()
                            .getSubscriptionGroupManager()
                            .getSubscriptionGroupTable()
                            .put(group.getGroupName(), group);

                    RemotingCommand response =
                            broker.process(connection(hookFails), commit(RowNames.topic(row), RowNames.group(row), 7));

                    assertThat(response).as(row).isNotNull();
                    assertThat(response.getCode()).as("%s: %s", row, response).isZero();
                    assertThat(broker.offset(RowNames.topic(row), RowNames.group(row), 0))
                            .isEqualTo(7);
                }
            }
        }
    }

    private static Properties conf(String mode, int absentPort) {
        Properties conf = new Properties();
        conf.putAll(Map.of(
                "brokerName",
                "broker-a",
                "brokerIP1",
                "127.0.0.1",
                "namesrvAddr",
                "127.0.0.1:" + absentPort,
                "tidemarkServers",
                "127.0.0.1:" + absentPort,
                "tidemarkMode",
                mode,
                "enableLmq",
                "true",
                "mappedFileSizeCommitLog",
                "65536",
                "enableCompaction",
                "false"));
        return conf;
    }

    private static RemotingCommand commit(String topic, String group, long offset) {
        RemotingCommand request = RemotingCommand.createRequestCommand(RequestCode.UPDATE_CONSUMER_OFFSET, null);
        Map.of("topic", topic, "consumerGroup", group, "queueId", "0", "commitOffset", Long.toString(offset))
                .forEach(request::addExtField);
        return request;
    }

    /** The hook is the first to ask for the channel. */
    private static ChannelHandlerContext connection(boolean failsOnce) {
        Channel channel = new EmbeddedChannel();
        AtomicBoolean failed = new AtomicBoolean(!failsOnce);
        return (ChannelHandlerContext) Proxy.newProxyInstance(
                ChannelHandlerContext.class.getClassLoader(),
                new Class<?>[] {ChannelHandlerContext.class},
                (proxy, method, arguments) -> {
                    assertThat(method.getName()).isEqualTo("channel");
                    if (!failed.getAndSet(true)) {
                        throw new IllegalStateException("injected");
                    }
                    return channel;
                });
    }
}
