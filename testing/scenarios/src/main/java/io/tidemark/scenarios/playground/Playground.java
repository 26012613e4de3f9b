package io.tidemark.scenarios.playground;

import io.tidemark.scenarios.replicated.Replication;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.cluster.ClusterNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;

/**
 * Three nodes, a master and a slave with the plug-in, and the {@link Shop}, left running for a newcomer to explore. The user may kill
 * or pause any of the processes. They all end with this JVM.
 */
public record Playground(Duration lifetime, PrintWriter out) implements Scenario {

    @Override
    public String name() {
        return "playground";
    }

    @Override
    public String description() {
        return "keeps three nodes, two brokers with the plug-in and a few groups running";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Replication.Controller controller = Replication.Controller.onFreePort(false);
        Distribution release = controller.release();
        stage.report()
                .note("Fetching RocketMQ " + release.version()
                        + "; starting its name server, its controller and three Tidemark nodes");
        stage.start(3, release, controller.nameServerSettings());
        stage.report().note("Starting a master and a slave with the plug-in, and their consumers");
        SupervisedPair brokers = new SupervisedPair(stage, controller, out);
        Shop shop = new Shop(stage, brokers);
        shop.open();
        out.print(guide(stage, ShellSetup.write(stage, release)));
        out.flush();
        keepSending(shop, brokers);
        // The user's own faults can justify any notice.
        for (Broker member : brokers.members()) {
            member.pluginWarnings().forEach(warning -> stage.allow(warning.kind()));
        }
        out.println("The playground's time is up. Ending all its processes.");
    }

    private void keepSending(Shop shop, SupervisedPair brokers) throws InterruptedException {
        long start = System.nanoTime();
        boolean failing = false;
        while (System.nanoTime() - start < lifetime.toNanos()) {
            try {
                brokers.supervise();
                shop.sendForOneSecond();
                if (failing) {
                    out.println("The broker takes messages again.");
                }
                failing = false;
            } catch (IOException e) {
                Thread.sleep(1_000); // first, because Ctrl-C also ends the broker, and needs no message
                if (!failing) {
                    out.println("The broker takes no messages; still trying. " + e.getMessage());
                }
                failing = true;
            }
        }
    }

    private String guide(Stage stage, String shellSetup) {
        ClusterNode leader = stage.tidemark().cluster().awaitLeader();
        ClusterNode follower = stage.tidemark().cluster().others(leader).get(0);
        return """

                The playground is running. Open http://%1$s/

                The overview shows whether the broker is protected, and the report what a failover would repeat. Within a minute, %2$s is
                healthy, %3$s is slow, %4$s is stuck on a message, %5$s is stopped, and %6$s sends
                everything to its dead-letter queue.

                In another terminal, get the commands tidemark and mqadmin. The page's commands then work there too.

                   $ %7$s

                1. See what Tidemark gains here. The page has the same report.
                   $ tidemark brokers report
                2. Find the stuck queue and its consumer, and compare with RocketMQ's own view.
                   $ tidemark groups describe %4$s
                   $ mqadmin consumerProgress -g %4$s
                3. Skip its message. Without --execute, a command only shows its plan.
                   $ tidemark offsets reset --group %4$s --topic %8$s --queue %9$d --shift 1 --reason 'poison message' --execute
                4. Skip a whole backlog by mistake, and see who changed what. The reset prints its undo command; run that too.
                   $ tidemark offsets reset --group %5$s --topic %8$s --to-latest --execute
                   $ tidemark offsets history --since 1h
                5. Check that a failover would be protected, and kill the master. The playground restarts it after %12$d s.
                   $ tidemark brokers check --wait 1m
                   $ kill -9 $(cat master.pid)
                6. Once this terminal names the new master, see the failover. Without Tidemark, it would have repeated delayed messages.
                   $ tidemark brokers report
                   $ tidemark brokers check --wait 2m
                7. Kill Tidemark's leader, %10$s. Messages keep flowing, and another node leads.
                   $ kill -9 %11$d
                   $ tidemark cluster status
                8. Pause both brokers. After 20 s their groups are unknown, not healthy.
                   $ kill -STOP $(cat master.pid slave.pid)
                9. Resume them.
                   $ kill -CONT $(cat master.pid slave.pid)

                Everything ends on Ctrl-C, or after %13$d min. The logs are in %14$s
                """.formatted(
                        follower.httpAddress(),
                        Shop.HEALTHY,
                        Shop.SLOW,
                        Shop.STUCK,
                        Shop.STOPPED,
                        Shop.FAILING,
                        shellSetup,
                        Shop.ORDERS,
                        Shop.POISONED_QUEUE,
                        leader.name(),
                        leader.pid(),
                        SupervisedPair.RESTART_DELAY.toSeconds(),
                        lifetime.toMinutes(),
                        stage.directory());
    }
}
