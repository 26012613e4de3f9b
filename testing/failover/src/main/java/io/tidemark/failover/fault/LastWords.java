package io.tidemark.failover.fault;

import io.tidemark.failover.run.Round;
import io.tidemark.testkit.load.LoyalClients;
import java.util.List;

/**
 * Clients that commit until the nodes die, and never again. Their last acknowledged commits must survive the restart. The
 * round's own clients continue, and would overwrite a lost commit before any read noticed it.
 */
final class LastWords {

    private static final int CLIENTS_OF_NODE = 4;

    private final List<LoyalClients> clients;

    private LastWords(List<LoyalClients> clients) {
        this.clients = clients;
    }

    /** Starts the clients, and returns once they have committed. */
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

    /** Ends the clients. Call before any node restarts. */
    void end() {
        clients.forEach(LoyalClients::close);
    }
}
