package io.tidemark.scenarios.chaos;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.client.TidemarkException;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.NameServer;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.StuckConsumer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** An operator skips a stuck consumer's backlog, and undoes that seconds later: in Tidemark, or at a stock broker. */
record ResetPair(Site site, Broker master, String name) {
    static final int BACKLOG = 50;
    private static final String SERVER_SIDE = "useServerSideResetOffset";

    /** Returns the bodies that the consumer has received. */
    Set<String> play(Fault fault) throws Exception {
        site.createTopic(name, 1);
        site.createGroup(name);
        for (long id = 0; id < BACKLOG; id++) {
            send(id);
        }
        NameServer nameServer = site.side().stage().nameServer();
        nameServer.awaitMaster(name, master);
        master.admin().commit(name, name, 0, 0);
        // The setting lasts until the broker's next start.
        master.admin().updateSetting(SERVER_SIDE, fault.targetAmong(List.of(true, false)));
        try (StuckConsumer consumer = new StuckConsumer(nameServer, name, name)) {
            master.process().await(name + " receives a message", consumer.stuck::isDone);
            reset(true);
            fault.awaitEnd();
            reset(false);
            consumer.released.complete(true);
            send(BACKLOG);
            Trial.holdsWithin(Duration.ofSeconds(90), () -> consumer.received.size() > BACKLOG);
            return consumer.received.stream().map(id -> "after the undo " + id).collect(Collectors.toSet());
        }
    }

    private void reset(boolean toEnd) throws IOException, TidemarkException {
        if (site.side().hasPlugin()) {
            site.side().stage().tidemark().reset(master, name, name, Map.of(0, toEnd ? (long) BACKLOG : 0L));
        } else {
            master.admin().resetByTime(name, name, toEnd ? -1 : 0);
        }
    }

    private void send(long id) throws IOException {
        master.admin().send(name, 0, Map.of(), Long.toString(id).getBytes(US_ASCII));
    }
}
