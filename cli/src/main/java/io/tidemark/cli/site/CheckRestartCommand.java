package io.tidemark.cli.site;

import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.file.TextFile;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.version.Releases;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code tidemark site check-restart}. It judges by the node's own view, because only the Raft ports need to be open
 * between the nodes.
 */
@Command(
        name = "check-restart",
        description = "Fails unless the cluster can spare a node. Also fails if FILE does not show whether it can.",
        footerHeading = "%nExample:%n",
        footer = "  tidemark site check-restart n1 cluster.json")
final class CheckRestartCommand implements Callable<Integer> {

    /** A voter that trails by this many entries has not caught up. */
    private static final int BEHIND_ENTRIES_LIMIT = 1_000;

    private final Terminal terminal;

    @Parameters(index = "0", paramLabel = "NODE")
    private String node = "";

    @Parameters(index = "1", paramLabel = "FILE", description = "That node's response to /api/v1/cluster.")
    private Path file = Path.of("");

    record Cluster(String node, String clusterId, List<Member> members) {
        Cluster {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(clusterId, "clusterId");
            members = List.copyOf(Objects.requireNonNull(members, "members"));
        }
    }

    /**
     * The fields are boxed, so that a missing one cannot pass for false or 0.
     *
     * @param log null only from a node of an unsupported release
     */
    record Member(
            String name,
            String role,
            Boolean voter,
            Boolean reachable,
            Long behind,

            @Nullable String log) {
        Member {
            Objects.requireNonNull(name, "name");
            Objects.requireNonNull(role, "role");
            Objects.requireNonNull(voter, "voter");
            Objects.requireNonNull(reachable, "reachable");
            Objects.requireNonNull(behind, "behind");
        }
    }

    CheckRestartCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, CommandFailedException {
        Cluster cluster = read();
        boolean isLearner = cluster.members.stream().anyMatch(member -> member.name.equals(node) && !member.voter);
        if (cluster.clusterId.isEmpty()) {
            return ExitCode.DONE; // a node that waits for its cluster has no vote
        }
        List<Member> voters = cluster.members.stream().filter(Member::voter).toList();
        if (voters.isEmpty()) {
            throw new CommandFailedException(ExitCode.FAILED, unknown("it reports no voter"));
        }
        if (!isLearner) {
            requireMajority(voters);
        }
        return ExitCode.DONE;
    }

    private Cluster read() throws IOException, CommandFailedException {
        Cluster cluster;
        try {
            cluster = JsonBody.decode(TextFile.bytes(file), Cluster.class, "not the status of a cluster");
        } catch (InvalidFieldException e) {
            throw new CommandFailedException(
                    ExitCode.FAILED, unknown("its response cannot be read (" + e.getMessage() + ")"), e);
        }
        if (!cluster.node.equals(node)) {
            throw new CommandFailedException(ExitCode.FAILED, unknown("the response is from " + cluster.node));
        }
        if (cluster.members.stream().anyMatch(member -> member.log == null)) {
            throw new CommandFailedException(ExitCode.FAILED, Releases.nodeTooOld(node) + ".");
        }
        return cluster;
    }

    private void requireMajority(List<Member> voters) throws CommandFailedException {
        List<Member> others =
                voters.stream().filter(voter -> !voter.name.equals(node)).toList();
        List<String> problems = others.stream()
                .flatMap(voter -> whyNotReady(voter).map(why -> voter.name + " " + why).stream())
                .toList();
        int ready = others.size() - problems.size();
        if (2 * ready > voters.size() || others.isEmpty()) {
            return;
        }
        if (problems.isEmpty()) {
            // As with a single node, there is no better moment to wait for.
            terminal.say("a cluster of two voters needs both, so it stops until " + node
                    + " is back. Add a third node to avoid that.");
            return;
        }
        throw new CommandFailedException(
                ExitCode.FAILED,
                "without " + node + ", only " + ready + " of the " + voters.size()
                        + " voters would be ready, which is no majority: " + String.join("; ", problems)
                        + ". See 'tidemark cluster status', and first start or repair the others.");
    }

    private static Optional<String> whyNotReady(Member voter) {
        if (!voter.reachable) {
            return Optional.of("does not respond");
        } else if (!voter.role.equals("LEADER") && !voter.role.equals("FOLLOWER")) {
            return Optional.of("follows no leader");
        } else if (!"OK".equals(voter.log)) {
            return Optional.of("cannot write its log");
        }
        return voter.behind >= BEHIND_ENTRIES_LIMIT
                ? Optional.of("is " + voter.behind + " entries behind")
                : Optional.empty();
    }

    private String unknown(String cause) {
        return "cannot tell whether the cluster can spare " + node + ", because " + cause
                + ". See 'tidemark cluster status'.";
    }
}
