package io.tidemark.core.protocol.verdict;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;

/**
 * A broker's verdict with its exceptions. In JSON, {@code uncovered} is one more field of the verdict.
 *
 * @param uncovered what the verdict and its repeats do not cover on this broker; empty if they cover everything
 */
public record BrokerCheck(@JsonUnwrapped BrokerVerdict verdict, List<Uncovered> uncovered) {
    public BrokerCheck {
        uncovered = List.copyOf(uncovered);
    }

    /** Returns a copy for an account that may not learn the names of groups. */
    public BrokerCheck withoutGroups() {
        return new BrokerCheck(
                verdict.withoutGroups(),
                uncovered.stream().map(Uncovered::withoutGroups).toList());
    }
}
