package io.tidemark.scenarios.site;

import static io.tidemark.scenarios.site.Hosts.requireText;

import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import java.nio.file.Path;

/** Installs single nodes on a host that has a network of its own, under names and addresses that are not plainly its own. */
public final class SiteAddresses implements Scenario {

    private static final String OWN = "192.0.2.1";
    private static final String PUBLIC = "198.51.100.1";
    private static final String UNINSTALL =
            "systemctl disable --now tidemark@n1; rm -r /etc/tidemark /var/lib/tidemark\n";

    @Override
    public String name() {
        return "site-addresses";
    }

    @Override
    public String description() {
        return "a node's name resolves to loopback, its address is translated, and its first start fails";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Hosts.require("nft");
        Path archive = Hosts.archive();
        Host host = stage.own(new Host(stage.directory().resolve("host"), "unshare", "--net"));
        host.awaitBoot();
        host.receive(archive);
        host.run("""
            tar -xzf tidemark-*.tar.gz --strip-components=1
            ip link set lo up
            echo '127.0.1.1 tm1' >>/etc/hosts
            mkdir /run/{upper,work}
            mount -t overlay overlay -o lowerdir=/usr/bin,upperdir=/run/upper,workdir=/run/work /usr/bin
            bin/site named --nodes tm1 --brokers a
            bin/site translated --nodes %s --brokers a
            """.formatted(PUBLIC));
        Report report = stage.report();
        report.check("another host's address is refused, and nothing is installed", () -> {
            requireText(host.run("! translated/n1/install"), "--translated");
            Report.requireEqual("what is left", host.run("find /etc /opt -name '*tidemark*'"), "");
        });
        report.check("a node that fails to start does not stay enabled", () -> {
            requireText(
                    host.run("cp -a named/n1 .; echo positionsMax=many >>n1/n1.conf; ! n1/install"), "positionsMax");
            host.run("! systemctl is-enabled tidemark@n1");
        });
        report.check(
                "a name for loopback works on a host without a network",
                () -> requireText(host.run("named/n1/install"), "n1 is running"));
        host.run(UNINSTALL + "ip address add " + OWN + "/32 dev lo");
        report.check("a name for 127.0.1.1 is reachable, and Red Hat's sudo finds the command", () -> {
            requireText(
                    host.run("named/n1/install; PATH=/usr/sbin:/usr/bin tidemark cluster form --execute"),
                    "Bootstrapped");
            host.run("for port in 7911 7912 7913; do : </dev/tcp/" + OWN + "/$port; done");
        });
        report.check(
                "settings for NAT that were written by hand need no flag",
                () -> requireText(host.run(UNINSTALL + """
            ip address add 192.0.2.2/32 dev lo
            cp -a translated/n1 by-hand
            sed -i -E 's/^(listen|http)Address=.*/\\1Address = 192.0.2.2/' by-hand/n1.conf
            echo 'raftListenAddress = 192.0.2.2' >>by-hand/n1.conf
            by-hand/install
            """), "n1 is running"));
        report.check(
                "a node is reachable behind a translated address, also after its next installation",
                () -> host.run(UNINSTALL + """
            ip address delete 192.0.2.2/32 dev lo
            ip route add default dev lo
            nft 'add table nat; add chain nat out { type nat hook output priority 0; }; add rule nat out ip daddr %s dnat %s'
            translated/n1/install --translated
            tidemark cluster form --execute
            translated/n1/install --upgrade
            tidemark groups list
            """.formatted(PUBLIC, OWN)));
        report.check("each run asks for the restart that a changed setting needs, until it has happened", () -> {
            host.run("echo positionsMax=900000 >>translated/n1/n1.conf");
            requireText(host.run("translated/n1/install"), "Restart it");
            requireText(host.run("translated/n1/install"), "Restart it");
            requireText(host.run("systemctl restart tidemark@n1; translated/n1/install"), "n1 is running");
            host.await("tidemark groups list");
        });
        report.check(
                "a running node gets a lost key back",
                () -> host.run("cd /etc/tidemark/tls; rm n1.key; ~/translated/n1/install; test -s n1.key"));
        report.check("an operator's script upgrades a node's host, and says what that means", () -> {
            host.run("ln -s $(readlink /opt/tidemark) /opt/new; cp -al /opt/new/ /opt/tidemark-0.0.1");
            host.run("ln -sfn tidemark-0.0.1 /opt/tidemark");
            requireText(host.run("translated/operator/install --upgrade"), "next restart");
            host.run("test /opt/tidemark -ef /opt/new");
        });
        report.check("neither an invalid setting nor a truncated key reaches a running node", () -> {
            requireText(
                    host.run("cp -a translated/n1 typo; echo connectionsMax=5k >>typo/n1.conf; ! typo/install"),
                    "would not start again");
            requireText(
                    host.run("echo positionsMax=many >>/etc/tidemark/n1.conf; ! translated/n1/install --upgrade"),
                    "would not start again");
            requireText(host.run(": >translated/n1/n1.key; ! translated/n1/install"), "incomplete or damaged");
            host.run("tidemark groups list");
        });
    }
}
