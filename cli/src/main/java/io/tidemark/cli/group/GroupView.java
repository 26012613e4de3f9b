package io.tidemark.cli.group;

import io.tidemark.client.GroupDescription;
import io.tidemark.client.GroupLagDescription;
import io.tidemark.client.GroupPosition;
import io.tidemark.client.ReadOptions;
import io.tidemark.client.TidemarkClient;
import io.tidemark.client.TidemarkException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A group's positions, each with its own time of last move.
 *
 * @param lag the status and lag; empty if the group has no positions
 */
public record GroupView(GroupDescription description, Optional<GroupLagDescription> lag) {

    /** Reads a group. */
    public static GroupView read(TidemarkClient client, String name, ReadOptions how) throws TidemarkException {
        GroupDescription plain = client.describeGroup(name, how);
        Optional<GroupLagDescription> lag =
                plain.positions().isEmpty() ? Optional.empty() : client.lag().group(name, how);

        return new GroupView(lag.map(found -> join(plain, found)).orElse(plain), lag);
    }

    /** Takes the offsets from the read that has the lag, so that the two agree. */
    private static GroupDescription join(GroupDescription plain, GroupLagDescription lag) {
        Map<String, Optional<Instant>> lastCommits = new HashMap<>();
        plain.positions().forEach(position -> lastCommits.put(position.key().row(), position.lastCommit()));
        List<GroupPosition> positions = lag.positions().stream()
                .map(position -> new GroupPosition(
                        position.key(),
                        position.offset(),
                        position.held(),
                        position.lastMove(),
                        lastCommits.getOrDefault(position.key().row(), Optional.empty())))
                .toList();
        return new GroupDescription(plain.group(), positions, lag.revision(), lag.stale());
    }
}
