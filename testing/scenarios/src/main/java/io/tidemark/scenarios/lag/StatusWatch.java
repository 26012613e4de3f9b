package io.tidemark.scenarios.lag;

import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.GroupLagListBody;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** Polls every node for the groups' statuses, and remembers all that it has seen. Owned by one thread. */
final class StatusWatch {
    private final Stage stage;
    private final Map<String, Set<GroupStatus>> seen = new ConcurrentHashMap<>();

    StatusWatch(Stage stage) {
        this.stage = stage;
    }

    /** Waits until every node gives a group this status. */
    void await(String group, GroupStatus status) {
        await(group + " is " + status, group, summary -> summary.status() == status);
    }

    /** Waits until every node's summary of a group meets a condition. */
    void await(String what, String group, Predicate<GroupLagSummary> condition) {
        Awaitility.await(what + " on every node")
                .atMost(ClusterNode.PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(500))
                .until(
                        () -> poll(group),
                        found -> !found.isEmpty() && found.stream().allMatch(condition));
    }

    /** Returns every status that any node has given a group. */
    Set<GroupStatus> seen(String group) {
        return seen.getOrDefault(group, Set.of());
    }

    private List<GroupLagSummary> poll(String group) throws IOException {
        List<GroupLagSummary> found = new ArrayList<>();
        for (ClusterNode node : stage.tidemark().cluster().nodes()) {
            byte[] body = stage.remoting()
                    .call(
                            node.address().toString(),
                            RequestCode.LIST_GROUP_LAG,
                            Map.of("consistency", "stale", FieldName.KNOWS_FAILING, "true"))
                    .getBody();
            for (GroupLagSummary summary : GroupLagListBody.decode(body).groups()) {
                seen.computeIfAbsent(summary.group(), name -> ConcurrentHashMap.newKeySet())
                        .add(summary.status());
                if (summary.group().equals(group)) {
                    found.add(summary);
                }
            }
        }
        return found;
    }
}
