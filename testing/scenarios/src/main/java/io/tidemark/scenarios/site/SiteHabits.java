package io.tidemark.scenarios.site;

import static io.tidemark.scenarios.site.Hosts.requireText;

import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import java.nio.file.Path;

/** Uses the install scripts in ways beside the guide that gave a right result with 0.6.0, on a host with a network of its own. */
public final class SiteHabits implements Scenario {

    private static final String REMOVE = """
        for unit in tidemark@n1 tidemark@n2; do systemctl disable --now $unit || true; done
        rm -rf /etc/tidemark /var/lib/tidemark
        """;

    @Override
    public String name() {
        return "site-habits";
    }

    @Override
    public String description() {
        return "what the install scripts of 0.6.0 accepted: two nodes on a host, an old directory, a new account, NAT by hand";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Path archive = Hosts.archive();
        Host host = stage.own(new Host(stage.directory().resolve("host"), "unshare", "--net"));
        host.awaitBoot();
        host.receive(archive);
        host.run("""
            tar -xzf tidemark-*.tar.gz --strip-components=1
            ip link set lo up
            bin/site site --nodes 127.0.0.1,127.0.0.2 --brokers a --accounts robin
            cp -a site old
            bin/site site
            site/n1/install
            """);
        Report report = stage.report();
        checkDirectories(host, report);
        checkAccounts(host, report);
        checkTwoNodes(host, report);
        checkAddresses(host, report);
    }

    private static void checkDirectories(Host host, Report report) throws InterruptedException {
        report.check("an outdated directory installs if it takes nothing back", () -> {
            String record = host.run("cat /etc/tidemark/site");
            requireText(host.run("old/n1/install"), "is outdated");
            requireText(host.run("old/operator/install"), "is outdated");
            Report.requireEqual("the record of the latest run", host.run("cat /etc/tidemark/site"), record);
        });
        report.check("an outdated directory does not take a secret back", () -> {
            host.run("bin/site site --rotate ops; site/n1/install");
            requireText(host.run("! old/n1/install"), "would take back");
            requireText(host.run("! old/operator/install"), "would take back");
            host.run("cmp site/n1/ops.secret ~/.config/tidemark/secret");
        });
        report.check("an operator's script upgrades a node's host, and says what that means", () -> {
            host.run("ln -s $(readlink /opt/tidemark) /opt/new; cp -al /opt/new/ /opt/tidemark-0.0.1");
            host.run("ln -sfn tidemark-0.0.1 /opt/tidemark");
            requireText(host.run("site/operator/install --upgrade"), "next restart");
            host.run("test /opt/tidemark -ef /opt/new");
        });
    }

    private static void checkAccounts(Host host, Report report) throws InterruptedException {
        report.check("a person's account replaces the shared one, but nothing replaces a person's", () -> {
            requireText(host.run("site/operator-robin/install"), "replaces the account ops");
            requireText(host.run("! site/operator/install"), "has the account robin");
            host.run("rm -r ~/.config/tidemark");
        });
        report.check(
                "root gets the account of another user, with a warning",
                () -> requireText(host.run("useradd -m robin; site/operator-robin/install"), "has a user robin"));
    }

    private static void checkTwoNodes(Host host, Report report) throws InterruptedException {
        report.check("a host with two addresses runs two nodes", () -> {
            requireText(host.run("site/n2/install"), "also has the node n1");
            host.run("tidemark cluster form --execute");
        });
        report.check(
                "a cluster of two voters is upgraded, with a warning",
                () -> requireText(host.run("site/n1/install --upgrade"), "needs both"));
    }

    private static void checkAddresses(Host host, Report report) throws InterruptedException {
        report.check(
                "a name for loopback works on a host without a network",
                () -> requireText(host.run(REMOVE + """
                    echo '127.0.1.1 tm1' >>/etc/hosts
                    bin/site named --nodes tm1 --brokers a
                    named/n1/install
                    """), "n1 is running"));
        report.check(
                "settings for NAT that were written by hand need no flag",
                () -> requireText(host.run(REMOVE + """
                    for address in 192.0.2.1 192.0.2.2; do ip address add $address/32 dev lo; done
                    bin/site nat --nodes 198.51.100.1 --brokers a
                    sed -i -E 's/^(listen|http)Address=.*/\\1Address = 192.0.2.2/' nat/n1/n1.conf
                    echo 'raftListenAddress = 192.0.2.2' >>nat/n1/n1.conf
                    nat/n1/install
                    """), "n1 is running"));
    }
}
