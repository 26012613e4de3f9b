package io.tidemark.cli.offset;

import io.tidemark.advice.spelling.NearestName;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.plan.PositionChoice;
import io.tidemark.cli.plan.PresentOffsets;
import io.tidemark.client.NoPermissionException;
import io.tidemark.client.TidemarkException;
import io.tidemark.client.reset.PlannedMove;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a command without {@code --broker} from creating a position on the default broker when the real one is on
 * another broker. The command would report success, and the consumer would never read the new position.
 *
 * <p>The narrowest scope in which the group has positions decides: the queue, then the topic, then the whole group. A
 * new position is rejected if none of those positions is on the default broker.
 */
final class ShadowCheck {

    /** Above this many groups, one scan of the table is cheaper than one scan for each group. */
    private static final int GROUP_READS_MAX = 16;

    /** The brokers that have positions in each scope; "" is the default broker. */
    private final Map<Scope, Set<String>> brokers = new HashMap<>();

    private ShadowCheck() {}

    /** A group, a group's topic or one of its queues. */
    private record Scope(String group, Optional<String> topic, Optional<Integer> queueId) {

        /** Returns the scopes that contain a position, the narrowest first. */
        static Stream<Scope> of(PositionKey key) {
            String group = RowKey.group(key.row());
            Optional<String> topic = Optional.of(RowKey.topic(key.row()));
            return Stream.of(
                    new Scope(group, topic, Optional.of(key.queueId())),
                    new Scope(group, topic, Optional.empty()),
                    new Scope(group, Optional.empty(), Optional.empty()));
        }

        @Override
        public String toString() {
            return "group " + group
                    + topic.map(name -> ", topic " + name).orElse("")
                    + queueId.map(id -> ", queue " + id).orElse("");
        }
    }

    /**
     * Checks the positions that these moves would create on the default broker, because the user named none.
     *
     * @param mustCheck whether to fail if the account may not list the group
     * @throws CommandFailedException if a new position would shadow a real one
     */
    static void require(List<PlannedMove> moves, PresentOffsets present, Servers servers, boolean mustCheck)
            throws TidemarkException, CommandFailedException {
        Optional<String> shadowed;
        try {
            shadowed = find(moves, present);
        } catch (NoPermissionException e) {
            if (!mustCheck) {
                return; // OtherBrokers reports that the account cannot see other brokers
            }
            throw rejection(unchecked(e), servers);
        }
        if (shadowed.isPresent()) {
            throw rejection(shadowed.get(), servers);
        }
    }

    private static String unchecked(NoPermissionException denial) {
        return "cannot check whether the group is on another broker (" + denial.getMessage() + ")";
    }

    private static Optional<String> find(List<PlannedMove> moves, PresentOffsets present) throws TidemarkException {
        List<PositionKey> created = moves.stream()
                .filter(move ->
                        move.from() == null && RowKey.isOfBroker(move.key().row(), ""))
                .map(PlannedMove::key)
                .toList();
        ShadowCheck check = new ShadowCheck();
        check.read(created, present);
        return created.stream().flatMap(key -> check.shadowedBy(key).stream()).findFirst();
    }

    private void read(List<PositionKey> created, PresentOffsets present) throws TidemarkException {
        Set<String> groups =
                created.stream().map(key -> RowKey.group(key.row())).collect(Collectors.toSet());
        List<Optional<String>> reads = groups.size() > GROUP_READS_MAX
                ? List.of(Optional.empty())
                : groups.stream().map(Optional::of).toList();
        for (Optional<String> group : reads) {
            present.forEach(new PositionChoice(group, Optional.empty(), Optional.empty(), Set.of()), position -> {
                String row = position.key().row();
                if (groups.contains(RowKey.group(row))) {
                    Scope.of(position.key())
                            .forEach(scope -> brokers.computeIfAbsent(scope, first -> new TreeSet<>())
                                    .add(RowKey.broker(row)));
                }
            });
        }
    }

    private Optional<String> shadowedBy(PositionKey created) {
        return Scope.of(created)
                .filter(brokers::containsKey)
                .findFirst()
                .filter(scope -> !brokersOf(scope).contains(""))
                .map(scope -> scope + " exists on " + String.join(", ", brokersOf(scope))
                        + ", but not on the default broker" + (scope.topic().isEmpty() ? nearTopic(created) : ""));
    }

    private String nearTopic(PositionKey created) {
        String topic = RowKey.topic(created.row());
        List<String> topics = brokers.keySet().stream()
                .filter(scope -> scope.group().equals(RowKey.group(created.row())))
                .flatMap(scope -> scope.topic().stream())
                .toList();
        return NearestName.likely(topic, topics)
                .map(meant -> " (it has no position in " + topic + ". Did you mean " + meant + "?)")
                .orElse("");
    }

    private Set<String> brokersOf(Scope scope) {
        return brokers.getOrDefault(scope, Set.of());
    }

    private static CommandFailedException rejection(String problem, Servers servers)
            throws TidemarkException, CommandFailedException {
        return new CommandFailedException(
                ExitCode.FAILED,
                problem + ". Nothing was changed. Name the broker with --broker. For consumers that commit directly"
                        + " to the default broker in Tidemark, use --broker "
                        + servers.defaultBroker().name()
                        + ", and add --queue-if-absent if any broker has the broker plug-in.");
    }
}
