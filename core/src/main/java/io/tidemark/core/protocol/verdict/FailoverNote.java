package io.tidemark.core.protocol.verdict;

/**
 * What a broker's note says about a promotion or restart; the server's {@code TakeoverNote} has the texts.
 *
 * @param event "promotion" or "restart"; "" for a later note about the consumers after one
 * @param master the address of the new master
 * @param outcome such as "protected"; "observed" if the figures are what the full mode would have avoided
 */
public record FailoverNote(String event, String from, String master, String outcome, long repeats, long skips) {
    public boolean isObserved() {
        return outcome.equals("observed");
    }
}
