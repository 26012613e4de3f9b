package io.tidemark.broker.installer;

import io.tidemark.broker.settings.WrittenSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Checks an installation, and chooses what the script's arguments leave open. */
final class Plan {
    private static final String RESTART = "Now restart the broker.";

    private final InstallArguments request;
    private final BrokerConf conf;
    private final Consumer<String> warn;

    Plan(InstallArguments request, Consumer<String> warn) throws IOException, Refusal {
        this.request = request;
        this.warn = warn;
        conf = BrokerConf.read(request.conf());
    }

    /** Returns a line NAME=VALUE for each choice. */
    String make(Path proc) throws IOException, Refusal {
        ProcessCheck processes = new ProcessCheck(request, conf, RunningBroker.all(proc), warn);
        RunningBroker broker = processes.find();
        checkName();
        String mode = chooseMode();
        BrokerConf edited = request.applyTo(conf, mode);
        checkStart(edited);
        if (broker != null) {
            processes.checkOverrides(broker, mode);
        }
        BrokerUser user = processes.chooseUser(broker);
        return "mode=" + mode
                + "\nuser=" + Integer.toUnsignedString(user.id)
                + "\nreason=" + user.reason
                + "\nprocess=" + (broker == null ? "" : broker.process)
                + "\nadvice=" + advise(broker, edited)
                + "\n";
    }

    /** The nodes would reject a broker that the site's account lacks. RocketMQ's default is the host's name. */
    private void checkName() throws Refusal {
        String name = conf.ofRocketMq("brokerName", request.text("host"));
        String brokers = request.text("brokers");
        boolean isInSite = Arrays.stream(brokers.split(",", -1))
                .anyMatch(each ->
                        each.endsWith("*") ? name.startsWith(each.substring(0, each.length() - 1)) : name.equals(each));
        if (conf.hidesBehindMark("brokerName")) {
            String hidden = request.conf() + " has a byte order mark before brokerName, so RocketMQ ignores that line,"
                    + " and names the broker " + name + ". Remove the mark, or write the name that the broker has now.";
            if (!isInSite) {
                throw Refusal.ofFile(hidden);
            }
            warn.accept(hidden);
        } else if (!isInSite) {
            throw Refusal.ofFile("the brokerName of " + request.conf() + " is " + (name.isEmpty() ? "empty" : name)
                    + ", but the site has only " + brokers
                    + ". Add it with bin/site --brokers, and install the nodes again.");
        }
    }

    private String chooseMode() throws Refusal {
        WrittenSettings present = conf.ofPlugin();
        String mode = request.text("mode").isEmpty() ? present.mode() : request.text("mode");
        if (mode.equals("observe") || mode.equals("full")) {
            return mode;
        }
        if (!mode.isEmpty()) {
            throw Refusal.ofUsage(request.conf() + " has tidemarkMode=" + mode
                    + ", expected observe or full. Choose one with --mode.");
        }
        if (present.servers().isEmpty()) {
            return "observe";
        }
        if (present.isModeInDoubt()) {
            throw Refusal.ofUsage(
                    request.conf() + " seems to have a misspelt tidemarkMode. Choose the mode with --mode.");
        }
        return "full";
    }

    /** The script asks for a restart, so the broker must be able to start. */
    private void checkStart(BrokerConf edited) throws Refusal {
        if (!edited.isLoadable()) {
            throw Refusal.ofFile(request.conf()
                    + " has an invalid Unicode escape, which stops the broker. Write each backslash twice.");
        }
        if (!edited.ofPlugin().isStrictValid()) {
            throw Refusal.ofUsage(
                    request.conf() + " has an invalid tidemarkStrict, which stops the broker. Write true or false.");
        }
    }

    private String advise(@Nullable RunningBroker broker, BrokerConf edited) throws IOException {
        byte[] jar = Files.readAllBytes(request.path("jar"));
        if (broker != null && (conf.ofPlugin().servers().isEmpty() || !broker.runsWithJar(jar))) {
            return RESTART
                    + " If you run 'mqadmin updateBrokerConfig' before that, install again: it erases these settings.";
        }
        Path installed = request.home().lib.resolve(request.path("jar").getFileName());
        boolean isUnchanged = Files.isReadable(installed)
                && Arrays.equals(Files.readAllBytes(installed), jar)
                && conf.pluginEntries().equals(edited.pluginEntries());
        return isUnchanged
                ? "The jar and the settings are unchanged, so a broker that already runs with them needs no restart."
                : RESTART;
    }
}
