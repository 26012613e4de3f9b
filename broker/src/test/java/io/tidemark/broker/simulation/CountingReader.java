package io.tidemark.broker.simulation;

import io.tidemark.broker.simulation.ConsumerRequests.Pulled;
import io.tidemark.broker.sync.port.Client;
import io.tidemark.broker.sync.port.Sender;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads one message of one queue in each slice, and records each time that it moves back. If the plug-in's part of a request throws, the
 * broker serves the request as a stock broker does.
 */
final class CountingReader {
    private static final long UNKNOWN = -1;

    final Position position;

    /** The offsets to which the reader has moved back. */
    final List<Long> rewinds = new ArrayList<>();

    /** The offset after the last message that it has read. */
    long reached;

    private long next;
    private boolean isAsking;

    CountingReader(Position position, long offset) {
        this.position = position;
        this.reached = offset;
        this.next = offset;
    }

    void pop(ConsumerRequests broker) {
        if (!isAsking) {
            isAsking = true;
            if (!BrokerFault.survives(() -> broker.pop(position, false, this::popped))) {
                broker.pop(position, true, this::popped);
            }
        }
    }

    private void popped(long offset) {
        isAsking = false;
        read(offset);
    }

    /** Pulls as a push consumer does, and queries its offset after a reset. */
    void pull(ConsumerRequests broker, Client client) {
        if (next == UNKNOWN) {
            query(broker, client);
            return;
        }
        Pulled pulled;
        try {
            Sender sender = Sender.ofPull(client, Sender.Pull.PLAIN, false);
            pulled = broker.pull(sender, false, position, next, ConsumerRequests.NO_COMMIT);
        } catch (BrokerFault.Thrown e) {
            pulled = broker.read(position, next);
        }
        if (pulled.status() == Pulled.Status.MOVED) {
            restartAt(pulled.next(), broker, client);
        } else if (pulled.status() == Pulled.Status.FOUND) {
            read(next++);
            commit(next, broker, client);
        }
    }

    /** Follows a redirected pull or request 220. */
    void restartAt(long offset, ConsumerRequests broker, Client client) {
        commit(offset, broker, client);
        next = UNKNOWN;
    }

    private void query(ConsumerRequests broker, Client client) {
        if (!isAsking) {
            isAsking = true;
            if (!BrokerFault.survives(() -> broker.query(client, position, this::start))) {
                start(broker.stored(position));
            }
        }
    }

    private void start(long offset) {
        isAsking = false;
        next = offset;
    }

    private void commit(long offset, ConsumerRequests broker, Client client) {
        SimulatedBroker stock = broker.broker();
        if (!BrokerFault.survives(() -> broker.commit(client, position, offset, true))
                && !(stock.consumers.usesServerSide
                        && stock.consumers.isAssigned(position.row(), position.queueId()))) {
            stock.tables.putOwn(position, offset, stock.store);
        }
    }

    private void read(long offset) {
        if (offset < reached) {
            rewinds.add(offset);
        }
        reached = offset + 1;
    }

    /** Whether Tidemark has the offset up to which the reader has got. */
    boolean isStoredIn(SimulatedTidemark tidemark) {
        return !tidemark.isHeld(position) && tidemark.offset(position) == reached;
    }
}
