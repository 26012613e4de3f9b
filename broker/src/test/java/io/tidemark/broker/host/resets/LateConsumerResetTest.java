package io.tidemark.broker.host.resets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.netty.channel.embedded.EmbeddedChannel;
import io.tidemark.broker.sync.port.PluginLog;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.common.BrokerConfig;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.remoting.netty.NettyClientConfig;
import org.apache.rocketmq.remoting.netty.NettyServerConfig;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.heartbeat.ConsumeType;
import org.apache.rocketmq.remoting.protocol.heartbeat.MessageModel;
import org.apache.rocketmq.store.config.MessageStoreConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which consumers are sent a client-side reset, and when. */
class LateConsumerResetTest implements PluginLog {
    private static final String ROW = "orders@billing";
    private static final Map<Integer, Long> OFFSETS = Map.of(0, 5L, 1, 7L);
    private static final Pattern QUEUE_ID = Pattern.compile("\"queueId\":(\\d+)");

    private BrokerController controller;
    private ClientSideResets resets;
    private long nanos;

    @BeforeEach
    void createBroker(@TempDir Path directory) {
        MessageStoreConfig store = new MessageStoreConfig();
        store.setStorePathRootDir(directory.toString());
        controller = new BrokerController(new BrokerConfig(), new NettyServerConfig(), new NettyClientConfig(), store);
        controller.getBrokerStatsManager().shutdown();
        controller.getConsumerOffsetManager().getOffsetTable().put(ROW, new ConcurrentHashMap<>(OFFSETS));
        resets = new ClientSideResets(controller, this, () -> nanos);
    }

    private EmbeddedChannel connect(String clientId) {
        return register(new EmbeddedChannel(), clientId);
    }

    private EmbeddedChannel register(EmbeddedChannel channel, String clientId) {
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
        boolean first = resets.isPending(ROW, 0);
        return resets.isPending(ROW, 1) || first;
    }

    private void load() {
        resets.redirect(ROW, OFFSETS, /* isLoad= */ true);
    }

    /** Returns the queue ids of each request that a consumer was sent. */
    private static List<List<String>> requests(EmbeddedChannel consumer) {
        return consumer.outboundMessages().stream()
                .map(request -> new String(((RemotingCommand) request).getBody(), UTF_8))
                .map(body ->
                        QUEUE_ID.matcher(body).results().map(id -> id.group(1)).toList())
                .toList();
    }

    @Test
    void aRunningConsumerIsSentAnOperatorsResetAtOnceAndOnlyOnce() {
        EmbeddedChannel running = connect("running");

        resets.redirect(ROW, OFFSETS, /* isLoad= */ false);
        assertThat(requests(running)).containsExactly(List.of("0", "1"));

        resets.requested(ROW, 0, running);
        assertThat(isPendingAt(10)).isTrue();
        assertThat(requests(running)).hasSize(1);
    }

    @Test
    void aConsumerThatConnectsLaterIsNotSentTheResetHoweverLongItsRebalanceTakes() {
        resets.redirect(ROW, OFFSETS, /* isLoad= */ false);
        EmbeddedChannel starting = connect("starting");

        assertThat(isPendingAt(1)).isTrue();
        assertThat(isPendingAt(39)).isTrue();
        assertThat(isPendingAt(40)).isFalse();

        assertThat(requests(starting)).isEmpty();
    }

    @Test
    void aLoadSendsNothingToAConsumerThatHasNeitherPulledNorCommitted() {
        EmbeddedChannel waiting = connect("waiting");

        load();

        assertThat(isPendingAt(10)).isTrue();
        assertThat(requests(waiting)).isEmpty();
    }

    /** A consumer that is missing from the group's list gives up its queues, and takes them again as soon as it is registered. */
    @Test
    void requestsFromBeforeAConsumersRegistrationDoNotCount() {
        EmbeddedChannel returning = new EmbeddedChannel();
        load();
        resets.requested(ROW, 0, returning);
        resets.requested(ROW, 1, returning);

        register(returning, "returning");

        assertThat(isPendingAt(10)).isTrue();
        assertThat(requests(returning)).isEmpty();
    }

    @Test
    void eachConsumerIsSentItsOwnQueuesAsSoonAsAllHaveAHolder() {
        EmbeddedChannel first = connect("first");
        EmbeddedChannel second = connect("second");
        load();

        resets.requested(ROW, 0, first);
        resets.requested(ROW, 1, second);

        assertThat(isPendingAt(0)).isTrue();
        assertThat(requests(first)).containsExactly(List.of("0"));
        assertThat(requests(second)).containsExactly(List.of("1"));
    }

    @Test
    void aConsumersQueuesShareOneRequest() {
        EmbeddedChannel survivor = connect("survivor");
        load();

        resets.requested(ROW, 0, survivor);
        assertThat(isPendingAt(5)).isTrue();
        resets.requested(ROW, 1, survivor);
        assertThat(isPendingAt(5)).isTrue();

        assertThat(requests(survivor)).containsExactly(List.of("0", "1"));
    }

    @Test
    void aQueueWithoutAHolderDelaysTheOthersForSixSeconds() {
        EmbeddedChannel survivor = connect("survivor");
        load();
        resets.requested(ROW, 0, survivor);

        assertThat(isPendingAt(6)).isTrue();

        assertThat(requests(survivor)).containsExactly(List.of("0"));
    }

    @Test
    void aConsumerThatPullsJustBeforeTheTimeoutIsSentTheResetAndHasTimeForItsQuery() {
        EmbeddedChannel survivor = connect("survivor");
        load();
        assertThat(isPendingAt(39)).isTrue();
        resets.requested(ROW, 0, survivor);

        assertThat(isPendingAt(40)).isTrue();
        assertThat(isPendingAt(79)).isTrue();

        assertThat(requests(survivor)).containsExactly(List.of("0"));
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
