package io.tidemark.broker.installer;

import io.tidemark.broker.settings.WrittenSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the script's arguments with the brokers that run on this host. A difference is refused if the installation
 * would miss or harm a running broker. It gets a warning if it fits another broker, or a planned change.
 */
final class ProcessCheck {
    private static final String OWNED_PROPERTIES = "tidemark\\.(mode|servers|account|secretKey|secretKeyFile|tlsTrust)";

    private final InstallArguments request;
    private final BrokerConf conf;
    private final List<RunningBroker> brokers;
    private final Consumer<String> warn;

    ProcessCheck(InstallArguments request, BrokerConf conf, List<RunningBroker> brokers, Consumer<String> warn) {
        this.request = request;
        this.conf = conf;
        this.brokers = brokers;
        this.warn = warn;
    }

    /** Returns the broker that runs from the named directory with the named file, or null. */
    @Nullable
    RunningBroker find() throws IOException, Refusal {
        for (RunningBroker broker : brokers) {
            if (broker.runsWith(request.conf()) && broker.runsFrom(request.home())) {
                return broker;
            }
        }
        if (!request.isForNextStart()) {
            for (RunningBroker broker : brokers) {
                checkNearMiss(broker);
            }
        }
        return null;
    }

    private void checkNearMiss(RunningBroker broker) throws IOException, Refusal {
        RocketMqHome home = request.home();
        if (broker.runsWith(request.conf())) {
            warn.accept("the broker that runs with " + request.conf() + " does not use the jars of " + home.directory
                    + ". It gets the plug-in only if you start it from there.");
        } else if (broker.runsFrom(home)) {
            String used = broker.confName();
            String difference = "the broker that runs from " + home.directory + " gets "
                    + (used.isEmpty() ? "no file" : used) + " with -c, and not " + request.conf() + ".";
            if (!used.isEmpty() && !describesAnotherBroker(broker)) {
                throw Refusal.ofUsage(
                        difference
                                + " Name the file that it gets. If both are right for a broker's next start, add --next-start.");
            }
            warn.accept(difference + " Only a broker that starts with the latter gets the plug-in.");
        }
    }

    /** Two brokers on one host need their own stores and addresses. Returns false if the running broker's file is unreadable. */
    private boolean describesAnotherBroker(RunningBroker broker) {
        try {
            BrokerConf used = BrokerConf.read(broker.conf());
            return differs(used, "storePathRootDir", "")
                    && (differs(used, "listenPort", "10911") || differs(used, "bindAddress", "0.0.0.0"));
        } catch (InvalidPathException | Refusal e) {
            return false;
        }
    }

    private boolean differs(BrokerConf used, String key, String absent) {
        return !used.ofRocketMq(key, absent).equals(conf.ofRocketMq(key, absent));
    }

    BrokerUser chooseUser(@Nullable RunningBroker broker) throws IOException, Refusal {
        if (request.text("user").isEmpty()) {
            return broker == null ? BrokerUser.infer(request, conf, brokers) : new BrokerUser(broker.user, "");
        }
        int named = Integer.parseUnsignedInt(request.text("user"));
        if (broker != null && broker.user != named && !request.isForNextStart()) {
            String difference = "the broker runs as "
                    + Files.getOwner(broker.process).getName() + ", and not as the user of --user.";
            if (broker.user != BrokerUser.ROOT) {
                throw Refusal.ofUsage(difference + " Omit --user, or add --next-start if that is to change.");
            }
            warn.accept(difference + " Both can read the secret.");
        }
        return new BrokerUser(named, "");
    }

    /** Refuses system properties that select another mode, or that make the secret's file an invalid setting. */
    void checkOverrides(RunningBroker broker, String mode) throws Refusal {
        String names = broker.overrides().stringPropertyNames().stream()
                .filter(name -> name.matches(OWNED_PROPERTIES))
                .sorted()
                .map(name -> "-D" + name)
                .collect(Collectors.joining(" "));
        if (names.isEmpty() || request.isForNextStart()) {
            return;
        }
        String override = "the broker runs with " + names + ", which overrides the plug-in's settings file.";
        WrittenSettings system = new WrittenSettings(new Properties(), broker.overrides());
        // An empty property hides the file's mode too, and the default is the full mode.
        boolean isOtherMode = broker.overrides().containsKey("tidemark.mode")
                && !mode.equals(system.mode().isEmpty() ? "full" : system.mode());
        if (isOtherMode || system.hasSecretKey()) {
            throw Refusal.ofUsage(override + " Remove that from its JVM options, and add --next-start.");
        }
        warn.accept(override + " Remove that from its JVM options, so that later installations take effect.");
    }
}
