package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.FakeConsumers;
import io.tidemark.broker.sync.port.Client;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What one process of a broker knows of its consumers, and its ways to move them. */
final class SimulatedConsumers extends FakeConsumers {
    /** The only row that the peers read. They ignore a request 220 for another. */
    private static final String READ_ROW =
            Position.ofGroup(ResetSimulation.GROUP).get(0).row();

    /** A consumer that keeps running, as the broker reaches it. */
    interface Peer {
        void endLongPoll(int queueId);

        void receiveReset(Map<Integer, Long> offsets);
    }

    /** By connection. */
    final Map<Client.Link, Peer> peers = new LinkedHashMap<>();

    private final World world;
    private final SimulatedBroker broker;

    /** The offsets that the plug-in's last commits have replaced. */
    private final Map<Position, Long> replaced = new HashMap<>();

    SimulatedConsumers(World world, SimulatedBroker broker) {
        this.world = world;
        this.broker = broker;
    }

    void committing(Position position) {
        replaced.compute(position, (same, earlier) -> Tables.get(broker.tables.own, position));
    }

    /** Removes and returns a position's assigned reset, as each pull and POP does. */
    @Nullable
    Long take(Position position) {
        return assigned.remove(key(position.row(), position.queueId()));
    }

    @Override
    public boolean assign(String row, Map<Integer, Long> offsets) {
        broker.interfere("resets");
        Setup.Bug bug = world.setup.bug();
        if (bug == Setup.Bug.RESET_DROPPED || bug == Setup.Bug.RESET_MISPLACED) {
            offsets.forEach((queueId, offset) -> {
                Position position = Position.of(row, queueId);
                Objects.requireNonNull(broker.plugin).events().resets().cancel(row, queueId);
                long wrong = bug == Setup.Bug.RESET_DROPPED ? replaced.getOrDefault(position, offset) : offset / 2;
                broker.tables.putOwn(position, wrong, broker.store);
            });
        }
        return super.assign(row, offsets);
    }

    @Override
    public void unassign(String row, int queueId) {
        broker.interfere("removes a reset");
        super.unassign(row, queueId);
    }

    @Override
    public void endLongPolls(String row, int queueId) {
        broker.interfere("ends long polls");
        peers.values().forEach(peer -> peer.endLongPoll(queueId));
    }

    @Override
    public void sendReset(Client client, String row, Map<Integer, Long> offsets) {
        broker.interfere("sends a reset");
        if (row.equals(READ_ROW)) {
            Objects.requireNonNull(peers.get(client.link)).receiveReset(offsets);
        }
    }
}
