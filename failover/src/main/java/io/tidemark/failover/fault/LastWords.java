package io.tidemark.failover.fault;

import io.tidemark.failover.load.LoyalClients;
import io.tidemark.failover.run.Round;
import java.util.List;

/**
 * Clients that commit until the nodes die, and never again: what they were told last has to be there when the nodes are back.
 * The round's own clients go on, and would commit over a hole before anybody has read it.
 */
final class LastWords {

    private static final int CLIENTS_OF_NODE = 4;

    private final List<LoyalClients> clients;

    private LastWords(List<LoyalClients> clients) {
        this.clients = clients;
    }

    /** They have committed when this returns. */
    static LastWords begin(Round round) {
        return new LastWords(round.cluster().nodes().stream()
                .map(node -> round.load().loyalTo(node, CLIENTS_OF_NODE))
                .toList());
    }

    /** Kills all nodes while such clients commit. */
    static void killAll(Round round) {
        LastWords lastWords = begin(round);
        try {
            round.cluster().killAll();
        } finally {
            lastWords.end();
        }
    }

    /** Ends them; to be called before any node is back. */
    void end() {
        clients.forEach(LoyalClients::close);
    }
}
