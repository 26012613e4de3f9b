package io.tidemark.scenarios.secure;

import static io.tidemark.scenarios.run.Report.requireEqual;

import io.tidemark.failover.cluster.Browser;
import io.tidemark.failover.cluster.EndedProgram;
import io.tidemark.failover.cluster.InstalledProgram;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Build;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Installation;
import io.tidemark.scenarios.rocketmq.JavaRuntime;
import io.tidemark.scenarios.rocketmq.MissingToolException;
import io.tidemark.scenarios.rocketmq.NameServer;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import java.io.IOException;
import java.io.Reader;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * An operator runs every code block of {@code docs/operating/secure.md}, on a cluster with the settings of
 * {@code install.md}.
 */
public final class SecureSite implements Scenario {

    private static final String TOPIC = "orders";
    private static final String GROUP = "billing";

    @Override
    public String name() {
        return "manual-secure";
    }

    @Override
    public String description() {
        return "the manual's recipe for TLS and accounts, from three plain nodes to a broker on the web page";
    }

    @Override
    public void run(Stage stage) throws Exception {
        for (String program : List.of("openssl", "curl", "certutil", "chromedriver")) {
            if (!new InstalledProgram(program).isThere()) {
                throw new MissingToolException(program + " is not on the PATH");
            }
        }
        Host.Ports ports = Host.Ports.free();
        List<Node> nodes = installPlainCluster(stage, ports);
        Recipe recipe = new Recipe("secure.md");

        Host issuer = Host.create(stage.directory().resolve("issuer"), ports);
        issuer.run(issuer.root(), recipe.next("openssl req") + recipe.next("openssl rand") + recipe.next("mkdir n1"));
        Path files = issuer.root().resolve("tidemark-tls");

        secureNodes(stage.report(), recipe, nodes, files);
        attachBroker(stage, recipe, Host.create(stage.directory().resolve("broker"), ports), files.resolve("broker"));
        requireText(nodes.get(0).runLoggedIn(recipe.next("tidemark brokers check")), "OBSERVING");
        Host desktop = Host.create(stage.directory().resolve("desktop"), ports);
        openPage(stage.report(), recipe, desktop, files.resolve("monitor"));
        requireEqual("the blocks that did not run", recipe.remaining(), List.of());
    }

    private static List<Node> installPlainCluster(Stage stage, Host.Ports ports) throws IOException {
        Recipe install = new Recipe("install.md");
        String settings = install.find("(mkdir -p /etc/tidemark\n.*?\nEND\n)")
                + install.find("(echo export TIDEMARK_SERVERS.*?\n)");
        List<Node> nodes = new ArrayList<>();
        for (int number = 1; number <= 3; number++) {
            Host host = Host.create(stage.directory().resolve("n" + number), ports);
            Node node = stage.own(new Node(host, number));
            node.run(host.root(), settings);
            node.bootstrap();
            nodes.add(node);
        }
        nodes.forEach(Node::awaitOpen);
        return nodes;
    }

    private static void secureNodes(Report report, Recipe recipe, List<Node> nodes, Path files) throws Exception {
        String configure = recipe.next("accountsPath");
        String restart = recipe.next("systemctl");
        for (Node node : nodes) {
            node.run(files.resolve(node.name()), configure);
        }
        for (Node node : nodes) {
            node.restartBy(restart);
        }
        nodes.forEach(Node::awaitOpen);
        Host host = nodes.get(0).host();
        requireText(nodes.get(0).run(host.root(), recipe.next("tidemark cluster status")), "LEADER");

        report.check("a client without an account is rejected", () -> {
            EndedProgram unsigned = host.tryRun(
                    host.root(), "tidemark groups list --server 10.0.0.1:10911 --tls-ca /etc/tidemark/tls/ca.crt");
            requireEqual("success of " + unsigned, unsigned.isGood(), false);
            requireText(unsigned.said(), "account");
        });
    }

    private static void attachBroker(Stage stage, Recipe recipe, Host host, Path files) throws IOException {
        Installation names =
                new Installation(stage.directory().resolve("namesrv"), Distribution.V5_5, JavaRuntime.current());
        NameServer nameServer = stage.own(new NameServer(names, stage.remoting(), Map.of()));
        Installation installation =
                new Installation(host.root().resolve("opt/rocketmq"), Distribution.V5_5, JavaRuntime.current());
        Broker broker = stage.own(new Broker(installation, "broker-a", nameServer, stage.remoting()));

        Files.copy(Build.pluginUnderTest(), files.resolve("tidemark-broker-VERSION.jar"));
        host.run(files, recipe.next("broker.conf"));
        // Each start writes broker.conf again, from the broker's settings.
        Properties added = new Properties();
        try (Reader conf = Files.newBufferedReader(installation.conf().resolve("broker.conf"))) {
            added.load(conf);
        }
        added.stringPropertyNames().forEach(key -> broker.set(key, added.getProperty(key)));

        nameServer.awaitStarted();
        broker.start();
        broker.admin().createTopic(TOPIC, 1);
        broker.admin().createGroup(GROUP);
        broker.admin().send(TOPIC, 0, Map.of(), new byte[1]);
        broker.awaitDispatched();
        broker.admin().commit(TOPIC, GROUP, 0, 1);
    }

    private static void openPage(Report report, Recipe recipe, Host desktop, Path files) throws Exception {
        URI page = URI.create(desktop.localize(recipe.find("Open <(.*?)>")));
        String secret = Files.readString(files.resolve(recipe.find("with the content of `(.*?)`")));
        // WebDriver cannot type into the login dialog. Chromium responds to the same challenge with these credentials.
        URI login = URI.create("https://" + recipe.find("log in as `(.*?)`") + ":"
                + URLEncoder.encode(secret.strip(), StandardCharsets.UTF_8) + "@" + page.getAuthority()
                + page.getPath());

        report.check("the browser rejects the page before it trusts the CA", () -> {
            try (Browser browser = Browser.openVerifying(desktop.root())) {
                browser.show(page);
                browser.awaitText("body", "ERR_CERT_AUTHORITY_INVALID");
            }
        });
        desktop.run(files, recipe.next("certutil"));
        report.check("the page shows the broker and its group", () -> {
            try (Browser browser = Browser.openVerifying(desktop.root())) {
                browser.show(login);
                browser.awaitText("#overview-brokers", "broker-a");
                browser.awaitText("#overview-groups", GROUP);
                browser.awaitText("#headline", "broker-a is observing");
            }
        });
        String scrape = recipe.next("/metrics");
        report.check("the metrics need an account, and the recipe's may read them", () -> {
            requireText(desktop.run(files, scrape), "tidemark_troubles");
            String anonymous = "curl -sS -o /dev/null -w '%{http_code}' --cacert ca.crt https://10.0.0.1:10913/metrics";
            requireEqual("the status without an account", desktop.run(files, anonymous), "401");
        });
    }

    private static void requireText(String output, String text) {
        requireEqual("'" + text + "' in " + output, output.contains(text), true);
    }
}
