package io.tidemark.server.lag;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.advice.BrokerNote;
import io.tidemark.raft.PeerMessages;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the messages that {@code tidemark redeliver} has announced for each group's retry topic. Those are no failures. Thread-safe. */
public final class Redeliveries {
    private static final Logger LOG = LoggerFactory.getLogger(Redeliveries.class);

    /** A message is the text of an announcement. */
    private static final String CHANNEL = "redeliveries";

    private static final Duration RELAY_TIMEOUT = Duration.ofSeconds(5);

    private final Map<String, Long> unread = new ConcurrentHashMap<>();

    /** Null until {@link #start}. */
    private volatile @Nullable PeerMessages peers;

    void start(PeerMessages members) {
        members.serve(CHANNEL, text -> {
            add(new String(text, UTF_8));
            return CompletableFuture.completedFuture(new byte[0]);
        });
        peers = members;
    }

    /** Counts the messages of a note of the kind {@link BrokerNote#REDELIVERY}, on all nodes. */
    public void announce(String text) {
        add(text);
        PeerMessages members = peers;
        if (members != null) {
            for (CompletableFuture<byte[]> response : members.askOthers(CHANNEL, text.getBytes(UTF_8), RELAY_TIMEOUT)) {
                var unused = response.exceptionally(cause -> {
                    LOG.debug("cannot relay the announcement of a redelivery", cause);
                    return new byte[0];
                });
            }
        }
    }

    private void add(String text) {
        BrokerNote note = BrokerNote.parse(text);
        unread.merge(note.group(), note.number("messages"), Long::sum);
    }

    /** Returns how many of the messages that a group has just read from its retry topics count as announced ones. */
    long take(String group, long retries) {
        long taken = Math.min(retries, unread.getOrDefault(group, 0L));
        unread.computeIfPresent(group, (name, left) -> left > taken ? left - taken : null);
        return taken;
    }

    void retain(Set<String> groups) {
        unread.keySet().retainAll(groups);
    }
}
