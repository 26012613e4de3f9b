package io.tidemark.server.verdict;

import io.tidemark.advice.BrokerNote;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A new master's note about its promotion or restart.
 *
 * @param sentence the text for operators
 * @param facts the event, both addresses, the avoided repeats and the outcome, as {@code key=value}
 */
public record TakeoverNote(String sentence, String facts) {
    /*
     * The reason of each of a broker's events begins with claim: , forget:  or the kind of a note. A claim has the facts master and epoch.
     * After a promotion or restart, the master sends an informational note of the kind takeover, or observed in observe mode:
     *
     *     takeover: resumed from Tidemark's offsets (event=promotion from=10.0.0.7:10911 to=10.0.0.8:10911 avoided=412 outcome=protected ...)
     *
     * - protected: The master resumed from Tidemark's offsets. avoided is the number of messages that it did not write again.
     * - kept: It declined some or all of Tidemark's offsets, of groups or of its own services. The sentence says why.
     * - stale: Its table or log shows that the previous master ran for 5 s or more after its last write to Tidemark. That progress may
     *   repeat, as on stock. A table that RocketMQ copied during the takeover does not count, because it has that progress.
     * - late: It served its own offsets before it had Tidemark's.
     * - observed: It only observes. repeats is what the full mode would have avoided, unless the note has estimate=none.
     *
     * Consumers return later, so the member adds what they did not repeat, or as survivors did not skip, in further notes, at most one
     * every 5 s. A slave waits 30 s. With mode=observe, the consumers did repeat or skip those messages.
     *
     *     resumed: saved 1200 repeated messages for consumers that started here (master=10.0.0.8:10911 skips=0 mode=full repeats=1200)
     *     survivors: saved 100 messages from being skipped by consumers that outlived the previous master (master=10.0.0.8:10911 skips=100 mode=full)
     *
     * A note has the time of its arrival. Nodes count these notes in their metrics. A reason is cut to 256 characters; a takeover keeps
     * its figures, and a notice loses its remedy first.
     *
     * The history lists a note with the fact group under that group. mixed-filters is such a note. So is skipped, which an observer sends
     * before each survivors note:
     *
     *     skipped: the group never received these messages (topic=orders queues=0:400-499,1:380-410 group=billing)
     *
     * queues has each queue's id, and its first and last skipped offset. After a note dropped, the notes have cause=filters. An operator's
     * notes delivered and dismissed have the same facts. The group comes last, because the history keeps its whole name even if it cuts
     * the reason. More queues take more notes.
     *
     * A DLedger member in any role can send these notes after its start. The metrics leave them out, because that member may never lead.
     *
     *     repaired-queues: saved 77 messages that the queues had lost (member=10.0.0.7:10911 messages=77)
     *     damaged-queues: 77 messages are missing or misplaced (member=10.0.0.7:10911 messages=77)
     */

    public static final List<String> OUTCOMES = List.of("protected", "kept", "stale", "late", "observed");

    private static final Pattern FACTS_KEPT =
            Pattern.compile("event|from|to|avoided|outcome|repeats|estimate|consumed|master|skips|mode");

    /** Parses an event's reason. Returns empty for any other note. */
    public static Optional<TakeoverNote> parse(String text) {
        BrokerNote note = BrokerNote.parse(text);
        return note.failover()
                .map(failover -> new TakeoverNote(
                        note.kind() + ": " + note.sentence(),
                        note.facts().entrySet().stream()
                                .filter(fact ->
                                        FACTS_KEPT.matcher(fact.getKey()).matches())
                                .map(String::valueOf)
                                .collect(Collectors.joining(" "))));
    }
}
