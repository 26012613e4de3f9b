package io.tidemark.cli.member;

import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.exit.CommandFailedException;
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
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The members as they are, and as a change would leave them. Whether it can be done is for the leader to judge when it is
 * carried out.
 */
final class MemberPlan {

    private static final String LEARNER = "learner";
    private static final String VOTER = "voter";
    private static final String LEADER = "voter, leader";

    private static final List<String> COLUMNS = List.of("name", "raft", "memberAs", "afterwards");

    private final List<Row> rows;

    private MemberPlan(NodeStatusBody status) {
        rows = status.members().stream()
                .map(member -> {
                    String role = memberAs(member, status);
                    return new Row(member.name(), member.raft(), role, role);
                })
                .collect(Collectors.toList());
    }

    /** What a member is by the word of a node. */
    static String memberAs(Member member, NodeStatusBody status) {
        if (member.name().equals(status.leader())) {
            return LEADER;
        }
        return member.voter() ? VOTER : LEARNER;
    }

    /** Shows how a change would leave the members; whether to carry it out. */
    static boolean approves(Terminal terminal, Servers servers, PlanOptions plans, Consumer<MemberPlan> change)
            throws TidemarkException, CommandFailedException, IOException {
        MemberPlan plan = new MemberPlan(servers.askLeader(TidemarkConnection::status));
        change.accept(plan);
        try (RowPrinter printer = plans.output().rows(terminal, COLUMNS)) {
            for (Row row : plan.rows) {
                printer.row(row.name, row.raft, row.memberAs, row.afterwards);
            }
        }
        plan.rows.stream()
                .filter(row -> row.raft == null)
                .forEach(row -> terminal.say("there is no member " + row.name + " at present."));
        return plans.approves(terminal);
    }

    /** A node comes in as a learner, unless it is a member. */
    void join(String name, String raft) {
        if (rows.stream().noneMatch(row -> row.isCalled(name) || row.isCalled(raft))) {
            rows.add(new Row(name, raft, null, LEARNER));
        }
    }

    /** A node becomes a voter, or comes back as one; a leader is one already. */
    void vote(String node) {
        change(node, row -> LEADER.equals(row.memberAs) ? row : row.becoming(VOTER));
    }

    /** A node is no member any more. */
    void leave(String node) {
        change(node, row -> row.becoming(null));
    }

    /** Whoever leads hands over, to this node or to one that is not known yet. */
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

    /** A member, or a node that is to be one or was one. */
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
