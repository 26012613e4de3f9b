package io.tidemark.broker.installer;

import io.tidemark.broker.host.BrokerName;
import io.tidemark.broker.settings.OwnFile;
import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.settings.WrittenSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;

/** Checks an installation, and chooses what the script's arguments leave open. */
final class Plan {
    private final InstallArguments request;
    private final BrokerConf conf;
    private final Consumer<String> warn;

    Plan(InstallArguments request, Consumer<String> warn) throws Refusal {
        this.request = request;
        this.warn = warn;
        conf = BrokerConf.read(request.conf());
    }

    /** Returns a line NAME=VALUE for each choice. */
    String make(Path proc) throws IOException, Refusal {
        List<RunningBroker> brokers = RunningBroker.all(proc);
        ProcessCheck processes = new ProcessCheck(request, conf, brokers, warn);
        RunningBroker broker = processes.find();
        String name = checkName();
        List<RocketMqHome> earlier = new ArrayList<>(Collections.singletonList(request.home()));
        // A broker that moves to a new directory of RocketMQ keeps its mode.
        brokers.stream()
                .filter(each -> each.runsWith(request.conf()))
                .forEach(each -> earlier.addAll(each.pluginHomes()));
        String mode = chooseMode(present(name, earlier));
        if (!new WrittenSettings(conf.settings, new Properties()).isStrictValid()) {
            throw Refusal.ofUsage(
                    request.conf() + " has an invalid tidemarkStrict, which stops the broker. Write true or false.");
        }
        if (broker != null) {
            processes.checkOverrides(broker, mode);
        }
        BrokerUser user = processes.chooseUser(broker);
        Path present = OwnFile.of(request.home().directory, name, request.conf());
        return "name=" + name
                + "\npresent=" + (present == null ? "" : present.getFileName())
                + "\nmode=" + mode
                + "\nuser=" + Integer.toUnsignedString(user.id)
                + "\nreason=" + user.reason
                + "\nprocess=" + (broker == null ? "" : broker.process)
                + "\nlacks_jar="
                + (broker != null && !broker.runsWithJar(Files.readAllBytes(request.path("jar"))) ? "1" : "")
                + "\n";
    }

    /** Returns the settings of the plug-in that the broker has now. Without a jar, a broker.conf that names servers has them from an earlier one. */
    private WrittenSettings present(String name, List<RocketMqHome> homes) throws IOException {
        for (RocketMqHome home : homes) {
            Path own = OwnFile.of(home.directory, name, request.conf());
            if (home.hasPlugin() || (own != null && Files.exists(own))) {
                return new WrittenSettings(OwnFile.addTo(conf.settings, own), new Properties());
            }
        }
        WrittenSettings written = new WrittenSettings(conf.settings, new Properties());
        return written.servers().isEmpty() ? written : new WrittenSettings(new Properties(), new Properties());
    }

    /** The nodes would reject a broker that the site's account lacks. RocketMQ's default is the host's name. */
    private String checkName() throws Refusal {
        String name = conf.ofRocketMq("brokerName", request.text("host"));
        String brokers = request.text("brokers");
        boolean isInSite = Arrays.stream(brokers.split(",", -1))
                .anyMatch(each ->
                        each.endsWith("*") ? name.startsWith(each.substring(0, each.length() - 1)) : name.equals(each));
        String cause = PluginSettings.explainHiddenName(conf.settings, name);
        if (cause != null) {
            String hidden = request.conf() + " " + cause;
            if (!isInSite) {
                throw Refusal.ofFile(hidden);
            }
            warn.accept(hidden);
        } else if (name.matches(".*[\\s#\"'].*")) {
            throw Refusal.ofFile("the brokerName of " + request.conf() + " is " + name
                    + ". RocketMQ takes quotes, and a comment on that"
                    + " line, for part of the name. Remove them, which renames the broker.");
        } else if (!isInSite) {
            throw Refusal.ofFile("the brokerName of " + request.conf() + " is " + (name.isEmpty() ? "empty" : name)
                    + ", but the site has only " + brokers
                    + ". Add it with bin/site --brokers, and install the nodes again.");
        }
        try {
            return BrokerName.inTidemark(name);
        } catch (IllegalArgumentException e) {
            throw Refusal.ofFile(e.getMessage() + ".");
        }
    }

    private String chooseMode(WrittenSettings present) throws Refusal {
        String mode = request.text("mode").isEmpty() ? present.mode() : request.text("mode");
        if (mode.equals("observe") || mode.equals("full")) {
            return mode;
        }
        if (!mode.isEmpty()) {
            throw Refusal.ofUsage(
                    "the broker has tidemarkMode=" + mode + ", expected observe or full. Choose one with --mode.");
        }
        if (present.servers().isEmpty()) {
            return "observe";
        }
        if (present.isModeInDoubt()) {
            throw Refusal.ofUsage("the broker seems to have a misspelt tidemarkMode. Choose the mode with --mode.");
        }
        return "full";
    }
}
