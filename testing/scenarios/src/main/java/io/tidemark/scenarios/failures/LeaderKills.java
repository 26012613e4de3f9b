package io.tidemark.scenarios.failures;

import io.tidemark.scenarios.lag.OperatorTools;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.BrokerKind;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.cluster.ClusterNode;
import io.tidemark.testkit.cluster.LocalCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Kills Tidemark's leader again and again, and measures how soon the plug-in and the command line use its successor. */
record LeaderKills() implements Scenario {
    private static final int KILLS = 9;

    /** Enough commits for the plug-in to find the leader. */
    private static final int COMMITS_BETWEEN_KILLS = 50;

    private static final Duration TARGET = Duration.ofMillis(100);

    @Override
    public String name() {
        return "leader-kills";
    }

    @Override
    public String description() {
        return "a synchronous commit at a broker, and a command, directly after each kill of Tidemark's leader";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.start(3);
        LocalCluster cluster = stage.tidemark().cluster();
        Side side = stage.side(BrokerKind.PLUGIN);
        Broker broker = side.broker("broker", Distribution.V5_5_1, JavaRuntime.current());
        broker.start();
        broker.admin().createTopic(side.topic(), 1);
        broker.admin().createGroup(side.group());
        Report.Check command = () -> new OperatorTools(stage).tidemark("groups", "list");
        List<Duration> commits = new ArrayList<>();
        List<Duration> commands = new ArrayList<>();
        List<Duration> undisturbedCommands = new ArrayList<>();
        long offset = 0;
        for (int kill = 0; kill < KILLS; kill++) {
            for (int i = 0; i <= COMMITS_BETWEEN_KILLS; i++) {
                broker.admin().send(side.topic(), 0, Map.of(), new byte[1]);
            }
            for (int i = 0; i < COMMITS_BETWEEN_KILLS; i++) {
                broker.admin().commit(side.topic(), side.group(), 0, ++offset);
            }
            undisturbedCommands.add(time(command));
            long last = ++offset;
            commits.add(afterKill(cluster, () -> broker.admin().commit(side.topic(), side.group(), 0, last)));
            Report.requireEqual(
                    "the offset in Tidemark",
                    stage.tidemark().offsets(broker, side.topic(), side.group()),
                    Map.of(0, last));
            commands.add(afterKill(cluster, command));
        }
        stage.report()
                .note("milliseconds until the commit was durable: "
                        + commits.stream().map(Duration::toMillis).toList());
        stage.report().delay("median time from a kill to a durable commit", median(commits), TARGET);
        stage.report()
                .delay(
                        "median time of a command that starts at a kill",
                        median(commands),
                        median(undisturbedCommands).plus(TARGET));
    }

    /** Returns the time from a kill of the leader to the end of the steps, and then restarts that node. */
    private static Duration afterKill(LocalCluster cluster, Report.Check steps) throws Exception {
        ClusterNode leader = cluster.awaitAllFollow();
        Duration duration = time(() -> {
            leader.sendKill();
            steps.run();
        });
        leader.awaitExit();
        leader.start();
        cluster.awaitAllFollow();
        return duration;
    }

    private static Duration time(Report.Check steps) throws Exception {
        long start = System.nanoTime();
        steps.run();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private static Duration median(List<Duration> durations) {
        return durations.stream().sorted().toList().get(durations.size() / 2);
    }
}
