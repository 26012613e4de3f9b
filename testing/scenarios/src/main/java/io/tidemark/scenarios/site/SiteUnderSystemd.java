package io.tidemark.scenarios.site;

import static io.tidemark.scenarios.run.Report.requireEqual;
import static io.tidemark.scenarios.site.Hosts.requireText;

import io.tidemark.scenarios.run.Recipe;
import io.tidemark.scenarios.run.Report;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Stage;
import io.tidemark.testkit.cluster.Browser;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.util.List;

/** Installs three nodes by {@code docs/operating/install.md}, and puts their units through what a site's life brings. */
public final class SiteUnderSystemd implements Scenario {
    private static final String READ = "tidemark offsets get --group billing -o csv | grep ,orders,billing,0,1000,";
    private static final String PROCESS = "systemctl show -P MainPID tidemark@n1";

    @Override
    public String name() {
        return "site-systemd";
    }

    @Override
    public String description() {
        return "three nodes under systemd: install, kill, reboot, renew, upgrade, back up and restore";
    }

    @Override
    public void run(Stage stage) throws Exception {
        Hosts.require("certutil");
        Hosts.require("chromedriver");
        Hosts hosts = Hosts.boot(stage);
        Recipe page = new Recipe("operating/install.md");
        Report report = stage.report();

        hosts.desk().run(hosts.localize(page.next("bin/site")));
        hosts.installAll(page.next("n1/install"));
        hosts.node(1).run(page.next("cluster form"));
        hosts.node(2).run("tidemark offsets set --group billing --topic orders --queue 0 --offset 1000 --execute");
        report.check("the cluster has formed, and no node has logged an error", hosts::requireNoErrors);
        report.check(
                "a user without an account is rejected",
                () -> requireText(hosts.node(1).run("! runuser -u nobody -- tidemark groups list"), "account"));
        report.check("a browser opens the page once it trusts the CA", () -> openPage(hosts, page));
        report.check("a new account and new certificates need no restart", () -> change(hosts, page));
        report.check("a wrong or old directory, and a colleague's account, are refused", () -> mistake(hosts));
        report.check("root gets a person's account, with a warning", () -> replaceAccount(hosts));
        report.check("a removed person's secrets end", () -> removePerson(hosts, page));
        report.check("an upgrade that would cost the majority is refused", () -> keepMajority(hosts));
        report.check("nodes return after kill -9 and after a reboot", () -> crash(hosts));
        report.check("a node of the previous release is upgraded", () -> upgrade(hosts));
        report.check("the timer's backups are limited, and show in the metrics", () -> backUp(hosts));
        report.check("the timer keeps a backup that it cannot read, and says why", () -> backUpByHand(hosts));
        report.check("the latest backup restores a lost cluster", () -> restore(hosts));
        requireEqual("the blocks that did not run", page.remaining(), List.of());
    }

    private static void openPage(Hosts hosts, Recipe page) throws Exception {
        String secret =
                Files.readString(hosts.written("operator/monitor.secret")).strip();
        // WebDriver cannot type into the login dialog. Chromium responds to the same challenge with these credentials.
        URI login = URI.create(hosts.localize(page.find("Open <(.*?)>")).replace("//", "//monitor:" + secret + "@"));
        try (Browser browser = Browser.openVerifying(hosts.desk().home())) {
            browser.show(login);
            browser.awaitText("body", "ERR_CERT_AUTHORITY_INVALID");
        }
        hosts.desk().run(page.next("certutil"));
        try (Browser browser = Browser.openVerifying(hosts.desk().home())) {
            browser.show(login);
            browser.awaitText("#overview-groups", "billing");
            browser.show(login.resolve("#view=cluster"));
            browser.awaitText("#certificates", "valid until 2");
        }
        requireText(
                hosts.desk()
                        .run(hosts.localize("curl -si --cacert site/operator/ca.crt https://10.0.0.1:7913/metrics")),
                " 401 ");
    }

    private static void change(Hosts hosts, Recipe page) {
        String process = hosts.node(1).run(PROCESS);
        hosts.node(1).run("cp -a n1 old");
        hosts.desk().run(hosts.localize(page.next("--renew")));
        hosts.installAll("n1/install");
        hosts.desk().run("useradd -m alice; SUDO_USER=alice site/operator-alice/install");
        hosts.desk()
                .await(
                        "runuser -u alice -- tidemark offsets reset --group audit --topic orders --queue 0 --to-offset 5 --execute");
        requireText(hosts.node(1).run("tidemark offsets history --group audit"), "alice");
        hosts.node(1)
                .await("openssl s_client -connect 127.0.0.1:%d </dev/null | openssl x509 | cmp - n1/n1.crt"
                        .formatted(hosts.port()));
        requireEqual("the node's process", hosts.node(1).run(PROCESS), process);
    }

    private static void mistake(Hosts hosts) {
        hosts.node(1).receive(hosts.written("n2"));
        requireText(hosts.node(1).run("! n2/install"), "this host has the node n1");
        requireText(hosts.node(1).run("! old/install"), "could take back");
        hosts.node(1).run("cmp n1/n1.crt /etc/tidemark/tls/n1.crt; test ! -e /etc/tidemark/n2.conf");
        requireText(hosts.desk().run("! SUDO_USER=alice site/operator/install"), "has the account alice");
        requireText(hosts.desk().run("useradd -m bob; ! SUDO_USER=bob site/operator-alice/install"), "--user");
    }

    private static void replaceAccount(Hosts hosts) {
        Host node = hosts.node(2);
        node.receive(hosts.written("operator-alice"));
        requireText(node.run("operator-alice/install"), "replaces the account ops");
        node.run("rm -r ~/.config/tidemark; useradd -m alice");
        requireText(node.run("operator-alice/install"), "has a user alice");
        node.run("grep -x alice ~/.config/tidemark/account; rm -r ~/.config/tidemark; n2/install");
    }

    private static void removePerson(Hosts hosts, Recipe page) {
        String read = hosts.localize(
                "curl -so /dev/null -w '%{http_code}' --cacert left/ca.crt -u monitor:$(<left/monitor.secret) https://10.0.0.3:7913/metrics");
        hosts.desk().run("cp -a site/operator-alice left; sed -i /alice/d site/authority/people");
        hosts.desk().run(hosts.localize(page.next("--rotate")));
        hosts.installAll("n1/install");
        hosts.desk().await("! runuser -u alice -- tidemark groups list");
        requireEqual("the previous secret of monitor", hosts.desk().run(read), "200");
        hosts.desk().run(hosts.localize(page.next("--revoke")));
        hosts.installAll("n1/install");
        hosts.desk().await(read + " | grep 401");
    }

    private static void keepMajority(Hosts hosts) {
        String process = hosts.node(1).run(PROCESS);
        hosts.node(3).run("systemctl stop tidemark@n3");
        String refusal = hosts.node(1).tryRun("n1/install --upgrade").said();
        hosts.node(3).run("n3/install --upgrade");
        requireText(refusal, "only 1 of the 3 voters");
        requireEqual("the node's process", hosts.node(1).run(PROCESS), process);
    }

    private static void crash(Hosts hosts) {
        hosts.node(1).run("kill -9 $(" + PROCESS + ")");
        hosts.node(2)
                .run(
                        "touch /run/before-reboot; systemd-run --on-active=1 --timer-property=AccuracySec=1 systemctl reboot");
        hosts.node(2).await("test ! -e /run/before-reboot");
        hosts.node(1).await("tidemark cluster status");
        requireEqual("the restarts", hosts.node(1).run("systemctl show -P NRestarts tidemark@n1"), "1");
        hosts.node(2).run(READ);
    }

    private static void upgrade(Hosts hosts) throws IOException {
        Host node = hosts.node(3);
        node.run("""
        systemctl stop tidemark@n3
        mv /opt/$(readlink /opt/tidemark) /opt/tidemark-0.0.1
        ln -sfn tidemark-0.0.1 /opt/tidemark
        """);
        hosts.install(3, "n1/install | tail -n 1 | grep -F 'install --upgrade'");
        hosts.install(3, new Recipe("operating/upgrade.md").find("(sudo n1/install --upgrade)"));
        requireEqual("the old release", node.run("readlink /opt/tidemark").contains("0.0.1"), false);
    }

    private static void backUp(Hosts hosts) {
        hosts.desk().run("""
        site/operator/install --backups
        tidemark backup /var/backups/tidemark/notes.json
        for minute in {10..59}; do
            install -o tidemark -m 600 /var/backups/tidemark/{notes,offsets-20200101T00${minute}00Z}.json
        done
        systemctl start tidemark-backup
        systemctl is-active tidemark-backup.timer
        """);
        requireEqual("48 backups and another file", hosts.desk().run("ls /var/backups/tidemark | wc -l"), "49");
        hosts.desk().run(hosts.localize("""
        cd site/operator
        curl -fsS --cacert ca.crt -u monitor:$(<monitor.secret) https://10.0.0.{1,2,3}:7913/metrics |
            grep '^tidemark_backup_timestamp_seconds [1-9]'
        """));
    }

    /** Only root can read the backup that root takes, so the service cannot tell whose it is. */
    private static void backUpByHand(Hosts hosts) {
        hosts.desk().run("tidemark backup /var/backups/tidemark/offsets-20190101T000000Z.json");
        hosts.desk().run("systemctl start tidemark-backup");
        hosts.desk().await("journalctl -o cat -u tidemark-backup | grep 'no permission for .*20190101T000000Z.json'");
        requireEqual("root's backup beside them", hosts.desk().run("ls /var/backups/tidemark | wc -l"), "50");
    }

    private static void restore(Hosts hosts) throws IOException {
        hosts.nodes().forEach(node -> node.run("systemctl stop 'tidemark@*'; rm -r /var/lib/tidemark/*"));
        hosts.installAll("n1/install");
        hosts.desk().run("cp $(ls /var/backups/tidemark/offsets-* | tail -n 1) offsets.json");
        hosts.node(1).receive(hosts.desk().home().resolve("offsets.json"));
        Recipe page = new Recipe("operating/backup-and-restore.md");
        hosts.node(1)
                .run(hosts.localize(page.find("## Restore a lost cluster.*?```\n(systemctl stop.*?)```")
                        + page.find("```\n(tidemark member join.*?)```")));
        hosts.node(3).run(READ);
    }
}
