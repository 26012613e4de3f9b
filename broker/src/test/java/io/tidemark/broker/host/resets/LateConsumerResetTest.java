package io.tidemark.broker.host.resets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.broker.sync.port.PluginLog;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.heartbeat.ConsumeType;
import org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which consumers are sent a client-side reset, and when. */
class LateConsumerResetTest implements PluginLog {
    private static final String ROW = "orders@billing";

    private BrokerController controller;
    private ClientSideResets resets;
    private long nanos;

    @BeforeEach
    void createBroker(@TempDir Path directory) {
        MessageStoreConfig store = new MessageStoreConfig();
        store.setStorePathRootDir(directory.toString());
        controller = new BrokerController(new BrokerConfig(), new NettyServerConfig(), new NettyClientConfig(), store);
        controller.getBrokerStatsManager().shutdown();
        controller.getConsumerOffsetManager().getOffsetTable().put(ROW, new ConcurrentHashMap<>(Map.of(0, 5L)));
        resets = new ClientSideResets(controller, this, () -> nanos);
    }

    private EmbeddedChannel connect(String clientId) {
        EmbeddedChannel channel = new EmbeddedChannel();
        controller
                .getConsumerManager()
                .registerConsumer(
                        "billing",
                        new ClientChannelInfo(channel, clientId, LanguageCode.JAVA, 0),
                        ConsumeType.CONSUME_PASSIVELY,
                        MessageModel.CLUSTERING,
                        ConsumeFromWhere.CONSUME_FROM_LAST_OFFSET,
                        Set.of(),
                        false);
        return channel;
    }

    private boolean isPendingAt(int second) {
        nanos = TimeUnit.SECONDS.toNanos(second);
        return resets.isPending(ROW, 0);
    }

    @Test
    void aRunningConsumerIsSentTheResetAtOnce() {
        EmbeddedChannel running = connect("running");

        resets.redirect(ROW, Map.of(0, 5L));

        assertThat(running.outboundMessages()).hasSize(1);
    }

    @Test
    void aConsumerThatConnectsLaterHasTimeForItsFirstQuery() {
        resets.redirect(ROW, Map.of(0, 5L));
        EmbeddedChannel starting = connect("starting");

        assertThat(isPendingAt(12)).isTrue();
        assertThat(isPendingAt(14)).isTrue();

        assertThat(starting.outboundMessages()).isEmpty();
    }

    @Test
    void aConsumerThatDoesNotQueryIsSentTheResetEvenIfItConnectsJustBeforeTheTimeout() {
        resets.redirect(ROW, Map.of(0, 5L));
        EmbeddedChannel survivor = connect("survivor");
        assertThat(isPendingAt(39)).isTrue();
        EmbeddedChannel starting = connect("starting");

        assertThat(isPendingAt(42)).isTrue();
        assertThat(isPendingAt(43)).isTrue();

        assertThat(survivor.outboundMessages()).hasSize(1);
        assertThat(starting.outboundMessages()).isEmpty();
    }

    @Override
    public void info(String message) {}

    @Override
    public void warn(String message) {
        fail(message);
    }

    @Override
    public void error(String message, Throwable cause) {
        fail(message, cause);
    }
}
