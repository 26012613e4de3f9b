package io.tidemark.failover.broker;

import io.tidemark.failover.history.broker.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** A broker's most recent claims and writes, sent or not, which any claimant may send at any time. Thread-safe. */
final class LateRequests {

    private static final int KEPT = 8;

    private final List<Action> requests = new ArrayList<>();

    synchronized void add(Action request) {
        if (requests.size() == KEPT) {
            requests.remove(0);
        }
        requests.add(request);
    }

    synchronized Optional<Action> any(Random random) {
        return requests.isEmpty() ? Optional.empty() : Optional.of(requests.get(random.nextInt(requests.size())));
    }
}
