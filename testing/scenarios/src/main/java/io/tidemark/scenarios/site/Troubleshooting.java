package io.tidemark.scenarios.site;

import static io.tidemark.scenarios.run.Report.requireEqual;
import static io.tidemark.scenarios.run.Tidemark.awaitValue;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.fault.PowerSupply;
import io.tidemark.scenarios.playground.ShellSetup;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.PluginWarning;
import io.tidemark.scenarios.run.Recipe;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.scenarios.traffic.StuckConsumer;
import io.tidemark.testkit.cluster.EndedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;

/** Stages each symptom of {@code docs/operating/troubleshooting.md} on a site, and runs every code block of that page. */
public final class Troubleshooting implements Scenario {
    @Override
    public String name() {
        return "troubleshooting";
    }

    @Override
    public String description() {
        return "each symptom of the troubleshooting page, with the page's commands and their output";
    }

    @Override
    public void run(Stage stage) throws Exception {
        stage.allow("short-log", "replaced-file", "late-load", PluginWarning.TIMED_OUT_LOAD);
        Night night = new Night(stage);
        night.wrongSecret();
        night.skipInAPilot();
        night.restartWithoutAMajority();
        night.blockedListener();
        night.oldOffsetFile();
        night.bugReport();
        night.noAccess();
        requireEqual("the blocks that did not run", night.page.remaining(), List.of());
    }

    /** Three nodes and one broker. Each step leaves them healthy for the next. */
    private static final class Night {
        private static final Distribution RELEASE = Distribution.V5_5_1;
        private static final String TOPIC = "orders";
        private static final String GROUP = "billing";
        private static final String INSTALL = "brokers/install /opt/rocketmq /opt/rocketmq/conf/broker.conf";

        private final Stage stage;
        private final Examples page;
        private final Hosts hosts;
        private final LinkedRocketMq home;
        private final Broker broker;
        private long sent;

        Night(Stage stage) throws IOException {
            this.stage = stage;
            page = new Examples("operating/troubleshooting.md", stage.report());
            hosts = Hosts.boot(stage);
            stage.launchNameServer(RELEASE, Map.of());
            Recipe install = new Recipe("operating/install.md");
            hosts.desk().run(hosts.localize(install.next("bin/site")));
            hosts.installAll(install.next("n1/install"));
            hosts.node(1).run(install.next("cluster form"));
            stage.nameServer().awaitStarted();
            ShellSetup.writeMqadmin(stage, RELEASE);
            home = new LinkedRocketMq(stage, "broker-a", RELEASE);
            broker = home.broker();
            broker.launch(); // writes broker.conf
            broker.kill();
            broker.keepSettingsFile();
        }

        void wrongSecret() throws Exception {
            home.run(hosts.written(""), INSTALL + " --user nobody");
            Files.writeString(broker.installation().conf().resolve("tidemark/secret"), "the-secret-of-another-site");
            broker.start();
            broker.admin().createTopic(TOPIC, 1);
            broker.admin().createGroup(GROUP);
            page.await("not listed", "brokers check", this::onNode);
            page.await("not listed", "brokerStatus", this::onBroker);
            page.run("not listed", "java -jar", this::onBroker);
            home.run(hosts.written(""), INSTALL);
            page.await("not protected", "brokers check", this::onNode);
        }

        /** A power cut takes five messages that a consumer has read, and new messages get their offsets. */
        void skipInAPilot() throws Exception {
            try (StuckConsumer consumer = consumer()) {
                consumer.released.complete(true);
                send(100);
                long kept = broker.admin().logEnd();
                send(5);
                awaitValue("the received messages", consumer.received::size, 105);
                awaitOffset(105);
                consumer.client.suspend();
                broker.kill();
                PowerSupply.zeroFrom(home.store().resolve("commitlog"), kept);
                broker.start();
                send(10);
                consumer.client.resume();
                awaitValue("the received messages", consumer.received::size, 110);
                page.await("skipped", "offsets history", this::onNode);
                page.run("skipped", "redeliver", this::onNode);
                awaitValue("the received messages", consumer.received::size, 115);
                awaitOffset(110);
            }
        }

        void restartWithoutAMajority() throws Exception {
            home.run(hosts.written(""), INSTALL + " --mode full");
            Path settings = broker.installation().conf().resolve("broker.conf");
            Files.writeString(settings, "tidemarkAttachTimeoutMillis=300000\n", StandardOpenOption.APPEND);
            broker.stop();
            hosts.node(2).run("systemctl stop tidemark@n2");
            Host third = hosts.node(3);
            third.run("echo positionsMax=unlimited >>/etc/tidemark/n3.conf; systemctl restart tidemark@n3");
            broker.launch();
            page.await("does not start", "systemctl status", third::tryRun);
            page.await("does not start", "journalctl", third::tryRun);
            page.await("rejected", "cluster status", this::onNode);
            broker.awaitStarted();
            page.await("paused", "brokerStatus", this::onBroker);

            third.run("sed -i /^positionsMax/d /etc/tidemark/n3.conf");
            page.run("does not start", "systemctl restart", third::tryRun);
            broker.awaitPluginState("ATTACHED");
            hosts.node(2).run("systemctl start tidemark@n2");
        }

        void blockedListener() throws Exception {
            try (StuckConsumer consumer = consumer()) {
                // The consumer stops pulling after 10 cached messages, instead of 1,000.
                consumer.client.setPullThresholdForQueue(10);
                send(100);
                page.await("stuck", "groups list", this::onNode);
                page.await("stuck", "groups describe", this::onNode);
                page.run("stuck", "offsets reset", this::onNode);
                page.await("reset did nothing", "groups describe", this::onNode);
                // A consumer that shuts down must not commit the messages that it then finishes.
                consumer.client.shutdown();
            }
            try (StuckConsumer restarted = consumer()) {
                restarted.released.complete(true);
                awaitValue("the messages after the skipped one", restarted.received::size, 99);
                awaitOffset(210);
            }
        }

        void oldOffsetFile() throws Exception {
            Path file = home.store().resolve("config/consumerOffset.json");
            broker.awaitWrite(file);
            String old = Files.readString(file);
            send(300);
            broker.admin().commit(TOPIC, GROUP, 0, 510);
            broker.stop();
            Files.writeString(file, old);
            broker.start();
            awaitOffset(210);
            page.await("repeated", "brokers history", this::onNode);
            page.await("repeated", "offsets history", this::onNode);
        }

        void bugReport() throws Exception {
            page.run("bug report", "--bug-report", command -> onNode(command + " || [ $? = 1 ]"));
            page.run("bug report", "journalctl", this::onNode);
            page.run("bug report", "brokerStatus", this::onBroker);
            String attached = hosts.node(1).run("cat tidemark-*.txt")
                    + Files.readString(stage.directory().resolve("tidemark-broker.txt"))
                    + String.join("\n", broker.log());
            for (String account : List.of("ops", "broker", "monitor")) {
                String secret = Files.readString(hosts.written("authority/" + account + ".secret"));
                stage.report().require("the report lacks the secret of " + account, !attached.contains(secret.strip()));
            }
        }

        void noAccess() throws InterruptedException {
            page.run("cannot", "groups list", command -> onNode("runuser -u nobody -- " + command));
            hosts.nodes().forEach(node -> node.run("systemctl stop 'tidemark@*'"));
            page.run("cannot", "cluster status", this::onNode);
        }

        private StuckConsumer consumer() throws Exception {
            stage.nameServer().awaitMaster(TOPIC, broker);
            return new StuckConsumer(stage.nameServer(), TOPIC, GROUP);
        }

        private void send(int count) throws IOException {
            for (int i = 0; i < count; i++) {
                broker.admin().send(TOPIC, 0, Map.of(), Long.toString(sent++).getBytes(US_ASCII));
            }
            broker.awaitDispatched();
        }

        private void awaitOffset(long offset) {
            awaitValue("the broker's offsets", () -> broker.admin().offsets(TOPIC, GROUP), Map.of(0, offset));
        }

        private EndedProgram onNode(String commands) {
            return hosts.node(1).tryRun(commands);
        }

        /** Replaces the page's addresses, RocketMQ's directory and the broker's user. */
        private EndedProgram onBroker(String commands) {
            String local = commands.replace("ns1:9876", stage.nameServer().address())
                    .replace("10.0.1.1:10911", broker.address())
                    .replace("/opt/rocketmq", broker.installation().home().toString())
                    .replace("sudo -u rocketmq", "setpriv --reuid nobody --regid 65534 --clear-groups");
            return EndedProgram.in(stage.directory(), List.of("bash", "-ec", local));
        }
    }
}
