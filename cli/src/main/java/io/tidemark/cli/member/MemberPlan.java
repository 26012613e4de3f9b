package io.tidemark.cli.member;

import io.tidemark.advice.spelling.ShellWord;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
import io.tidemark.cli.exit.ExitCode;
import io.tidemark.cli.output.RowPrinter;
import io.tidemark.cli.output.Terminal;
import io.tidemark.cli.plan.PlanOptions;
import io.tidemark.client.TidemarkConnection;
import io.tidemark.client.TidemarkException;
import io.tidemark.core.protocol.NodeStatusBody;
import io.tidemark.core.protocol.NodeStatusBody.Member;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The members before and after a change. The leader validates the change only when it is executed. */
final class MemberPlan {

    private static final String LEARNER = "learner";
    private static final String VOTER = "voter";
    private static final String LEADER = "voter, leader";

    private static final List<String> COLUMNS = List.of("name", "raft", "memberAs", "afterwards");

    private final List<Row> rows;

    /** What a command does to the members. */
    interface Change {
        void applyTo(MemberPlan plan) throws CommandFailedException;
    }

    private MemberPlan(NodeStatusBody status) {
        rows = status.members().stream()
                .map(member -> {
                    String role = memberAs(member, status);
                    return new Row(member.name(), member.raft(), role, role);
                })
                .collect(Collectors.toList());
    }

    /** Returns a member's role according to a node's status. */
    static String memberAs(Member member, NodeStatusBody status) {
        if (member.name().equals(status.leader())) {
            return LEADER;
        }
        return member.voter() ? VOTER : LEARNER;
    }

    /** Prints the members before and after a change, and returns whether to execute it. */
    static boolean approves(Terminal terminal, Servers servers, PlanOptions plans, Change change)
            throws TidemarkException, CommandFailedException, IOException {
        MemberPlan plan = new MemberPlan(servers.askLeader(TidemarkConnection::status));
        change.applyTo(plan);
        try (RowPrinter printer = plans.output().rows(terminal, COLUMNS)) {
            for (Row row : plan.rows) {
                printer.row(row.name, row.raft, row.memberAs, row.afterwards);
            }
        }
        plan.rows.stream()
                .filter(row -> row.raft == null)
                .forEach(row -> terminal.say("there is no member " + row.name + "."));
        return plans.approves(terminal);
    }

    /** Adds a node as a learner, unless it is already a member. Fails if its name or its address belongs to another member. */
    void join(String name, String raft) throws CommandFailedException {
        for (Row row : rows) {
            if (row.name.equals(name) && !raft.equals(row.raft)) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "the name " + name + " is taken by the member at " + row.raft
                                + ". Choose another name. If that member's address has changed, run: tidemark member update "
                                + ShellWord.quoted(name + "=" + raft));
            }
            // A member whose name the leader has not learned is called by its address.
            if (raft.equals(row.raft) && !row.name.equals(name) && !row.name.equals(raft)) {
                throw new CommandFailedException(
                        ExitCode.FAILED,
                        "the address " + raft + " is taken by the member " + row.name + ". Give the Raft address of "
                                + name + ", as in its own settings.");
            }
        }
        if (rows.stream().noneMatch(row -> row.isCalled(raft))) {
            rows.add(new Row(name, raft, null, LEARNER));
        }
    }

    /** Replaces a member's address, and keeps its role. */
    void move(String name, String raft) {
        Optional<Row> old = rows.stream()
                .filter(row -> row.isCalled(name) && !raft.equals(row.raft))
                .findFirst();
        if (old.isEmpty()) {
            change(name, UnaryOperator.identity());
            return;
        }
        String role = LEARNER.equals(old.get().memberAs) ? LEARNER : VOTER;
        rows.set(rows.indexOf(old.get()), old.get().becoming(null));
        if (rows.stream().noneMatch(row -> row.isCalled(raft))) {
            rows.add(new Row(name, raft, null, null));
        }
        change(raft, row -> row.becoming(role));
    }

    /** Makes a node a voter. The leader keeps its role. */
    void vote(String node) {
        change(node, row -> LEADER.equals(row.memberAs) ? row : row.becoming(VOTER));
    }

    /** Removes a member. */
    void leave(String node) {
        change(node, row -> row.becoming(null));
    }

    /** Transfers leadership to {@code next}, or to a voter that is not known yet. */
    void handOver(Optional<String> next) {
        rows.replaceAll(row -> LEADER.equals(row.memberAs) ? row.becoming(VOTER) : row);
        next.ifPresent(node -> change(node, row -> row.becoming(LEADER)));
    }

    private void change(String node, UnaryOperator<Row> change) {
        if (rows.stream().noneMatch(row -> row.isCalled(node))) {
            rows.add(new Row(node, null, null, null));
        }
        rows.replaceAll(row -> row.isCalled(node) ? change.apply(row) : row);
    }

    /** A current, future or former member. */
    private record Row(
            String name,
            @Nullable String raft,
            @Nullable String memberAs,
            @Nullable String afterwards) {

        boolean isCalled(String node) {
            return name.equals(node) || node.equals(raft);
        }

        Row becoming(@Nullable String role) {
            return new Row(name, raft, memberAs, role);
        }
    }
}
