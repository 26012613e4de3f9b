package io.tidemark.broker.host.remoting;

import io.netty.channel.Channel;
import io.netty.util.Attribute;
import io.netty.util.AttributeKey;
import io.tidemark.broker.survivor.ClientConnection;
import io.tidemark.broker.sync.port.Client;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Objects;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.broker.client.ClientChannelInfo;
import org.jspecify.annotations.Nullable;

/** The {@link ClientConnection} of one of the broker's channels. Thread-safe. */
public final class ChannelConnection extends ClientConnection implements Client.Link {
    private static final AttributeKey<ChannelConnection> KEY = AttributeKey.valueOf("tidemark.connection");

    private final BrokerController controller;
    public final Channel channel;

    private ChannelConnection(BrokerController controller, Channel channel, boolean isSecondary) {
        super(hostOf(channel), isSecondary);
        this.controller = controller;
        this.channel = channel;
    }

    public static ChannelConnection of(BrokerController controller, Channel channel) {
        Attribute<ChannelConnection> attribute = channel.attr(KEY);
        if (attribute.get() == null) {
            SocketAddress local = channel.localAddress();
            boolean isSecondary = local instanceof InetSocketAddress
                    && ((InetSocketAddress) local).getPort()
                            != controller.getNettyServerConfig().getListenPort();
            attribute.compareAndSet(null, new ChannelConnection(controller, channel, isSecondary));
        }
        return attribute.get();
    }

    /** Returns the client's IP address. */
    public static String hostOf(Channel channel) {
        SocketAddress remote = channel.remoteAddress();
        return remote instanceof InetSocketAddress && !((InetSocketAddress) remote).isUnresolved()
                ? ((InetSocketAddress) remote).getAddress().getHostAddress()
                : "unknown";
    }

    /** Returns host:port, without the host name that a socket address puts before a slash. */
    public static String addressOf(Channel channel) {
        String address = Objects.toString(channel.remoteAddress(), "");
        return address.substring(address.lastIndexOf('/') + 1);
    }

    @Override
    public String host() {
        return host;
    }

    @Override
    public String address() {
        return addressOf(channel);
    }

    @Override
    public boolean isSecondary() {
        return isSecondary;
    }

    @Override
    public boolean isOpen() {
        return channel.isActive();
    }

    @Override
    public @Nullable String clientId(String group) {
        ClientChannelInfo client = Exchange.consumers(controller, group).get(channel);
        return client == null ? null : client.getClientId();
    }
}
