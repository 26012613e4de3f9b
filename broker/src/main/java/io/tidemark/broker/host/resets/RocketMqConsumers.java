package io.tidemark.broker.host.resets;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.offsets.PullOffsets;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.ChannelConnection;
import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.host.reports.Heartbeats;
import io.tidemark.broker.lag.Subscriber;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Consumers;
import io.tidemark.broker.sync.table.RowNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.apache.rocketmq.broker.offset.ConsumerOffsetManager;
import org.apache.rocketmq.common.MixAll;
import org.apache.rocketmq.remoting.protocol.LanguageCode;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.jspecify.annotations.Nullable;

/** The consumers of a running broker. Thread-safe. */
public final class RocketMqConsumers implements Consumers {
    private static final int RESET_CONSUMER_CLIENT_OFFSET = 220;

    public final PullOffsets pulls;

    private final BrokerController controller;
    private final ConsumerOffsetManager manager;
    private final RocketMqLog log;

    public RocketMqConsumers(BrokerController controller, RocketMqLog log) {
        this.controller = controller;
        this.manager = controller.getConsumerOffsetManager();
        this.log = log;
        this.pulls = new PullOffsets(controller);
    }

    /** Returns the client that has sent a request for a group. */
    public Client client(Exchange exchange, String group) {
        ChannelConnection link = ChannelConnection.of(controller, exchange.connection.channel());
        String id = exchange.read(() -> Optional.ofNullable(link.clientId(group)), Optional.<String>empty())
                .orElse(null);
        return client(link, id, group, exchange.request.getLanguage());
    }

    private static Client client(ChannelConnection link, @Nullable String id, String group, LanguageCode language) {
        return new Client(
                link,
                id,
                id == null ? Client.Style.UNKNOWN : style(link.channel, group),
                language == LanguageCode.JAVA
                        ? Client.Language.JAVA
                        : language == LanguageCode.CPP ? Client.Language.CPP : Client.Language.OTHER);
    }

    /** A registered consumer whose heartbeat could not be read counts as the most common kind. */
    private static Client.Style style(Channel channel, String group) {
        Subscriber subscriber = Heartbeats.consumersOf(channel).get(group);
        if (subscriber == null || subscriber.style == Subscriber.Style.PUSH) {
            return Client.Style.PUSH;
        }
        if (subscriber.style == Subscriber.Style.BROADCASTING) {
            return Client.Style.BROADCASTING;
        }
        return subscriber.filters.isEmpty() ? Client.Style.ASSIGNING : Client.Style.PULL;
    }

    @Override
    public List<Client> registered(String row) {
        String group = RowNames.group(row);
        List<Client> clients = new ArrayList<>();
        for (ClientChannelInfo consumer : Exchange.consumers(controller, group).values()) {
            ChannelConnection link = ChannelConnection.of(controller, consumer.getChannel());
            clients.add(client(link, link.clientId(group), group, consumer.getLanguage()));
        }
        return clients;
    }

    @Override
    public boolean usesServerSide() {
        return Symbol.SERVER_SIDE_RESETS.isTrue(controller.getBrokerConfig());
    }

    /** Does what the broker does for {@code mqadmin}. */
    @Override
    public boolean assign(String row, Map<Integer, Long> offsets) {
        if (!Symbol.ASSIGN_RESET.exists()) {
            return false;
        }
        String topic = RowNames.topic(row);
        String group = RowNames.group(row);
        if (Symbol.LOCAL_POP_RECORDS.isTrue(controller.getBrokerConfig())) {
            Symbol.CLEAR_PULL_OFFSETS.call(manager, group, topic);
        }
        offsets.forEach((queueId, offset) -> {
            Symbol.ASSIGN_RESET.call(manager, topic, group, queueId, offset);
            controller.getPopInflightMessageCounter().clearInFlightMessageNum(topic, group, queueId);
        });
        return true;
    }

    @Override
    public boolean isAssigned(String row, int queueId) {
        return manager.hasOffsetReset(RowNames.topic(row), RowNames.group(row), queueId);
    }

    @Override
    public void unassign(String row, int queueId) {
        Symbol.ERASE_RESET.call(manager, RowNames.topic(row), RowNames.group(row), queueId);
    }

    @Override
    public void endLongPolls(String row, int queueId) {
        String topic = RowNames.topic(row);
        // No POP request waits on a retry topic, and RocketMQ 5.5 throws if it is woken without a message.
        if (Symbol.WAKE_POP.exists() && !topic.startsWith(MixAll.RETRY_GROUP_TOPIC_PREFIX)) {
            Symbol.WAKE_POP.call(controller.getPopMessageProcessor(), topic, RowNames.group(row), queueId);
        }
        // The pulls come last, because RocketMQ throws if one of them takes the assigned reset while the call above
        // reads it.
        controller.getPullRequestHoldService().notifyMessageArriving(topic, queueId, Long.MAX_VALUE);
    }

    @Override
    public long pulledTo(String row, int queueId) {
        return pulls.of(row).getOrDefault(queueId, -1L);
    }

    @Override
    public boolean isStatic(String row) {
        return log.isStatic(RowNames.topic(row));
    }

    @Override
    public void sendReset(Client client, String row, Map<Integer, Long> offsets) {
        String brokerName = controller.getBrokerConfig().getBrokerName();
        ((ChannelConnection) client.link)
                .channel
                .writeAndFlush(request(row, brokerName, offsets, client.language == Client.Language.CPP))
                .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
    }

    /**
     * Builds request 220. The header and body classes are in a different package in each major version.
     *
     * @param asList whether to use the form of the C++ client
     */
    static RemotingCommand request(String row, String brokerName, Map<Integer, Long> offsets, boolean asList) {
        StringJoiner body = asList
                ? new StringJoiner(",", "{\"offsetTable\":[", "]}")
                : new StringJoiner(",", "{\"offsetTable\":{", "}}");
        offsets.forEach((queueId, offset) -> {
            // Tidemark stores only names that need no escaping in JSON.
            String queue = "{\"brokerName\":\"" + brokerName + "\",\"queueId\":" + queueId + ",\"topic\":\""
                    + RowNames.topic(row) + '"';
            body.add(asList ? queue + ",\"offset\":" + offset + '}' : queue + "}:" + offset);
        });
        RemotingCommand request = RemotingCommand.createRequestCommand(RESET_CONSUMER_CLIENT_OFFSET, null);
        request.addExtField("topic", RowNames.topic(row));
        request.addExtField("group", RowNames.group(row));
        request.addExtField("timestamp", "0");
        request.addExtField("isForce", "true");
        request.setBody(body.toString().getBytes(UTF_8));
        request.markOnewayRPC();
        return request;
    }
}
