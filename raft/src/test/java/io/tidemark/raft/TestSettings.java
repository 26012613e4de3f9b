package io.tidemark.raft;

import io.tidemark.raft.StoreSettings.MemberAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A small store's settings, but for what a test decides. */
public final class TestSettings {

    private TestSettings() {}

    /** Returns settings for tests; {@code form} lets the node bootstrap a cluster with the other members. */
    public static StoreSettings of(String nodeId, List<MemberAddress> members, Path root, Path log, boolean form) {
        return new StoreSettings(
                nodeId,
                members,
                root,
                log,
                form,
                nodeId + ":10911",
                Duration.ofMillis(500),
                2000,
                500,
                2500,
                8,
                1024,
                65536,
                1 << 26,
                1_000_000,
                0,
                1 << 20,
                1 << 20,
                1 << 30,
                true,
                Optional.empty(),
                false,
                StoreSettings.memberAddress(nodeId, members));
    }
}
