package io.tidemark.broker.sync.port;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * RocketMQ's ways to move the consumers of a row. Offsets are by queue id. Thread-safe, and no method waits.
 *
 * <p>From 5.1 on, a broker has a table of <i>assigned</i> resets. The next POP or pull of a position removes its entry. A POP then starts
 * at that offset. With {@code useServerSideResetOffset}, a pull is redirected to it, and commits are ignored until then.
 */
public interface Consumers {
    /** Returns {@code useServerSideResetOffset}, which an operator can change at any time. */
    boolean usesServerSide();

    /** Assigns a reset, and returns true, if this release of RocketMQ can. */
    boolean assign(String row, Map<Integer, Long> offsets);

    boolean isAssigned(String row, int queueId);

    void unassign(String row, int queueId);

    /** Makes the broker respond to the pulls and POP requests that wait for a message in a queue. */
    void endLongPolls(String row, int queueId);

    /** Returns the clients that are registered for the row's group. */
    List<Client> registered(String row);

    /** Returns the registered clients that get a reset as request 220. With {@code useServerSideResetOffset}, none does. */
    default List<Client> requestable(String row) {
        List<Client> clients = new ArrayList<>(usesServerSide() ? Collections.emptyList() : registered(row));
        clients.removeIf(client -> !client.acceptsResetRequests() || !client.link.isOpen());
        return clients;
    }

    /** Sends a client RocketMQ's request 220, which makes it drop these queues and query their offsets again. */
    void sendReset(Client client, String row, Map<Integer, Long> offsets);

    /** Returns the offset after the last response to a pull of the position, or -1 if this broker has had no pull. */
    long pulledTo(String row, int queueId);

    /** Whether the row's topic is a static one, whose consumers never name the table's queue ids and offsets. */
    boolean isStatic(String row);
}
