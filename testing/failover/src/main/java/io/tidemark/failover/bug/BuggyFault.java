package io.tidemark.failover.bug;

import io.tidemark.failover.run.Fault;
import io.tidemark.failover.run.Round;
import io.tidemark.failover.run.Stage;
import io.tidemark.testkit.Requirement;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs an unchanged fault on a cluster that has a seeded bug. */
final class BuggyFault implements Fault {

    /** Printed by the rules when the bug first takes effect in a process. */
    static final String TOOK_EFFECT = "seeded bug took effect";

    /** Printed by Byteman for a rule that it cannot inject. */
    private static final String NOT_PUT_IN = "org.jboss.byteman.rule.exception";

    private final Fault fault;
    private final SeededBug bug;
    private final String agent;
    private final List<ClusterNode> nodes = new ArrayList<>();

    /**
     * @param byteman the agent's jar
     * @param scripts the directory of the rules
     */
    BuggyFault(Fault fault, SeededBug bug, Path byteman, Path scripts) {
        this.fault = fault;
        this.bug = bug;
        this.agent = "-javaagent:%s=script:%s".formatted(byteman, scripts.resolve(bug.script()));
    }

    @Override
    public String id() {
        return fault.id();
    }

    @Override
    public String title() {
        return fault.title();
    }

    @Override
    public List<Requirement> requirements() {
        return fault.requirements();
    }

    @Override
    public void prepare(Stage stage) throws Exception {
        fault.prepare(stage);
        List<ClusterNode> all = stage.cluster().nodes();
        nodes.addAll(bug.isOfOneNode() ? all.subList(0, 1) : all);
        nodes.forEach(node -> node.jvmOption(agent));
    }

    @Override
    public void populate(LocalCluster cluster) {
        fault.populate(cluster);
    }

    @Override
    public void strike(Round round) throws Exception {
        fault.strike(round);
    }

    /** Returns whether the bug took effect in a node's latest process. Call while the nodes' files exist. */
    boolean tookEffect() {
        return nodes.stream().anyMatch(node -> node.output().contains(TOOK_EFFECT));
    }

    /** Returns Byteman's error for a rule that no longer fits the build, or an empty string. */
    String brokenRule() {
        return nodes.stream()
                .flatMap(node -> node.output().lines())
                .filter(line -> line.contains(NOT_PUT_IN))
                .findFirst()
                .orElse("");
    }
}
