package io.tidemark.scenarios.duplicates;

import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.Traffic;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Kills a master whose slave lacks the last half second of its log. The consumer keeps running. */
final class LaggingSlave implements Fault {

    private final Stage stage;
    private @Nullable Link replication;

    LaggingSlave(Stage stage) {
        this.stage = stage;
    }

    @Override
    public void prepare(Broker master, Broker slave) throws IOException {
        // A slave learns its master's replication port when it starts.
        slave.kill();
        replication = stage.own(new Link(master.replicationPort()));
        master.admin().advertiseReplicationPort(replication.port());
    }

    @Override
    public Duration delay() {
        return Duration.ofMillis(500);
    }

    @Override
    public void inject(Broker master, Traffic traffic) throws IOException, InterruptedException {
        Link link = Objects.requireNonNull(replication);
        link.cut();
        Thread.sleep(delay().toMillis());
        master.kill();
        link.close();
    }
}
