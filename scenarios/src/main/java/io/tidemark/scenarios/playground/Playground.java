package io.tidemark.scenarios.playground;

import io.tidemark.failover.cluster.ClusterNode;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;

/**
 * Three nodes, a broker with the plug-in, and the {@link Shop}, left running for a newcomer to explore. The user may kill
 * or pause any of the processes. They all end with this JVM.
 */
public record Playground(Duration lifetime, PrintWriter out) implements Scenario {

    @Override
    public String name() {
        return "playground";
    }

    @Override
    public String description() {
        return "keeps three nodes, a broker with the plug-in and a few groups running";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.report()
                .note("Fetching RocketMQ " + Distribution.V5_5.version()
                        + "; starting its name server and three Tidemark nodes");
        stage.start(3);
        stage.report().note("Starting a broker with the plug-in, and its consumers");
        Installation installation =
                new Installation(stage.directory().resolve("broker"), Distribution.V5_5, JavaRuntime.current());
        // RocketMQ's replication port has no bind setting, and would offer the messages on every interface.
        installation.compile(Playground.class, "NoReplication", installation.conf());
        installation.writeResource(
                "META-INF/service/org.apache.rocketmq.store.ha.HAService", "com.example.NoReplication");
        Broker broker = stage.own(new Broker(installation, "broker-a", stage.nameServer(), stage.remoting()));
        broker.installPlugin();
        broker.set("tidemarkServers", stage.tidemark().servers());
        broker.start();
        Shop shop = new Shop(stage, broker);
        shop.open();
        out.print(guide(stage, broker));
        out.flush();
        keepSending(shop);
        out.println("The playground's time is up. Ending all its processes.");
    }

    private void keepSending(Shop shop) throws InterruptedException {
        long start = System.nanoTime();
        boolean failing = false;
        while (System.nanoTime() - start < lifetime.toNanos()) {
            try {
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

    private String guide(Stage stage, Broker broker) {
        ClusterNode leader = stage.tidemark().cluster().awaitLeader();
        ClusterNode follower = stage.tidemark().cluster().others(leader).get(0);
        return """

                The playground is running. Open http://%1$s/

                Within a minute, the page shows that %2$s is healthy, %3$s is slow, %4$s is stuck on a
                message, %5$s is stopped, and %6$s sends everything to its dead-letter queue.

                Five things to try, in another terminal in this checkout:

                   $ export TIDEMARK_SERVERS=%7$s

                1. Find the stuck queue, and the consumer that has it.
                   $ scripts/tidemark groups describe %4$s
                2. Skip its message. Without --execute, a command only shows its plan.
                   $ scripts/tidemark offsets reset --group %4$s --topic %8$s --queue %9$d --shift 1 --reason 'poison message' --execute
                3. Skip a whole backlog by mistake, and see who changed what. The reset prints its undo command; run that too.
                   $ scripts/tidemark offsets reset --group %5$s --topic %8$s --to-latest --execute
                   $ scripts/tidemark offsets history --since 1h
                4. Kill Tidemark's leader, %10$s. Messages keep flowing, and another node leads.
                   $ kill -9 %11$d
                   $ scripts/tidemark cluster status
                5. Pause the broker. After 20 s its groups are unknown, not healthy. Resume it with kill -CONT %12$d.
                   $ kill -STOP %12$d

                Everything ends on Ctrl-C, or after %13$d min. The logs are in %14$s
                """.formatted(
                        follower.httpAddress(),
                        Shop.HEALTHY,
                        Shop.SLOW,
                        Shop.STUCK,
                        Shop.STOPPED,
                        Shop.FAILING,
                        stage.tidemark().servers(),
                        Shop.ORDERS,
                        Shop.POISONED_QUEUE,
                        leader.name(),
                        leader.pid(),
                        broker.process().process().pid(),
                        lifetime.toMinutes(),
                        stage.directory());
    }
}
