package io.tidemark.broker.sync.port;

import org.jspecify.annotations.Nullable;

/** The program at the other end of a connection, as the broker knows it for one group at one moment. Immutable. */
public final class Client {
    /** How the client reads, according to its heartbeat. */
    public enum Style {
        /** The connection has sent no heartbeat for the group. */
        UNKNOWN,
        /** A push or POP consumer. */
        PUSH,
        /** A pull or lite pull consumer that subscribes, and gets its queues in a rebalance. */
        PULL,
        /** A pull or lite pull consumer whose application assigns its queues. */
        ASSIGNING,
        BROADCASTING
    }

    /** The client libraries that handle a reset in a way of their own. */
    public enum Language {
        JAVA,
        CPP,
        OTHER
    }

    /** A client's connection to the broker. There is one instance for each. */
    public interface Link {
        /** Returns the client's IP address. */
        String host();

        /** Returns the client's address as host:port. */
        String address();

        /** Whether it leads to the second port, to which a client with {@code vipChannelEnabled} sends all but pulls and heartbeats. */
        boolean isSecondary();

        boolean isOpen();
    }

    public final Link link;

    /** The id under which a heartbeat has registered the connection for the group, or null. */
    public final @Nullable String id;

    public final Style style;
    public final Language language;

    public Client(Link link, @Nullable String id, Style style, Language language) {
        this.link = link;
        this.id = id;
        this.style = style;
        this.language = language;
    }

    public boolean isRegistered() {
        return id != null;
    }

    /** Whether the client acts on RocketMQ's request 220. Pull and lite pull consumers ignore it. */
    public boolean acceptsResetRequests() {
        return style != Style.PULL && style != Style.ASSIGNING;
    }

    /** Whether both have the same connection or the same id. An id outlasts a connection. */
    public boolean is(Client other) {
        return link.equals(other.link) || (id != null && id.equals(other.id));
    }

    /**
     * Whether both may be one client. Neither a proxy, which spreads a consumer's requests over several connections, nor a connection
     * to the second port has an id, so only the host can tell.
     */
    public boolean mayBe(Client other) {
        boolean lacksId = (id == null && other.id == null) || link.isSecondary() || other.link.isSecondary();
        return is(other) || (lacksId && link.host().equals(other.link.host()));
    }
}
