package io.tidemark.scenarios.chaos;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What one fault has done at one site.
 *
 * @param received the bodies that have arrived of those that both sites got for this fault
 * @param sent the number of those
 * @param keptPromises whether the site's own checks have passed
 */
record Result(Set<String> received, int sent, boolean keptPromises) {

    /** Returns what this site has lost against its twin. A twin that has not come this far excuses no loss. */
    List<String> lostAgainst(Optional<Result> twin) {
        return twin.map(stock -> stock.received.stream()
                        .filter(body -> !received.contains(body))
                        .sorted()
                        .toList())
                .orElse(received.size() < sent ? List.of((sent - received.size()) + " messages") : List.of());
    }
}
