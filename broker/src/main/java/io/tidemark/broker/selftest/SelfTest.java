package io.tidemark.broker.selftest;

import io.tidemark.broker.host.BrokerName;
import io.tidemark.broker.host.release.RocketMqVersion;
import io.tidemark.broker.replica.Gap;
import io.tidemark.broker.settings.OwnFile;
import io.tidemark.broker.settings.PluginSettings;
import io.tidemark.broker.wire.Diagnosis;
import io.tidemark.broker.wire.NodeProbe;
import io.tidemark.broker.wire.UncoveredKind;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.URL;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Tests the plug-in's settings in a broker.conf, and the connection to each node. It changes nothing. Used once. */
public final class SelfTest {
    private static final int PASSED = 0;
    private static final int FAILED = 1;
    private static final int USAGE = 2;

    private final PrintStream out;
    private boolean hasFailed;

    private SelfTest(PrintStream out) {
        this.out = out;
    }

    public static void main(String[] arguments) throws InterruptedException {
        System.exit(run(arguments, System.getProperties(), System.out));
    }

    /** Prints a line for each check, and returns the exit code. */
    static int run(String[] arguments, Properties system, PrintStream out) throws InterruptedException {
        if (arguments.length != 1 || arguments[0].startsWith("-")) {
            out.println("usage: java -jar tidemark-broker-VERSION.jar BROKER_CONF");
            out.println("Tests the plug-in's settings and its connection to each node. Run it as the broker's user.");
            return arguments.length == 1 && arguments[0].matches("-h|--help") ? PASSED : USAGE;
        }
        Properties brokerConf;
        Path ownFile;
        try {
            Properties ofBroker = PluginSettings.readAsRocketMq(Paths.get(arguments[0]));
            ownFile = OwnFile.of(OwnFile.rocketMqHome(), brokerName(ofBroker), Paths.get(arguments[0]));
            brokerConf = OwnFile.addTo(ofBroker, ownFile);
        } catch (IOException | IllegalArgumentException e) {
            out.println("Cannot read the broker's settings as the user " + system.getProperty("user.name") + ": " + e);
            return USAGE;
        }
        SelfTest test = new SelfTest(out);
        try {
            test.test(brokerConf, ownFile, system);
        } catch (IllegalArgumentException e) {
            test.fail("settings", String.valueOf(e.getMessage()), "Correct that before you restart the broker.");
        }
        return test.hasFailed ? FAILED : PASSED;
    }

    private void test(Properties brokerConf, @Nullable Path ownFile, Properties system) throws InterruptedException {
        String hidden = PluginSettings.explainHiddenName(brokerConf, brokerName(brokerConf));
        if (hidden != null) {
            print("WARNING", "settings", "the file " + hidden);
        }
        RocketMqVersion release = installedRelease();
        PluginSettings settings = PluginSettings.load(brokerConf, system, release == null ? "" : release.nameIfNewer());
        if (settings == null) {
            String misspelt = PluginSettings.explainMissingServers(brokerConf, system);
            fail(
                    "settings",
                    misspelt == null ? "tidemarkServers is not set, so the plug-in does nothing" : misspelt,
                    ownFile == null
                            ? OwnFile.OF_OTHERS
                            : "Name the file that the broker gets with -c, and test the jar in its lib directory. Then install the plug-in, or set tidemarkServers in "
                                    + ownFile + ".");
            return;
        }
        String brokerName = BrokerName.inTidemark(brokerName(brokerConf));
        settings.warnings().forEach(warning -> print("WARNING", "settings", warning));
        String problem = settings.problem();
        if (!problem.isEmpty()) {
            fail("settings", "the plug-in cannot use " + problem, "Correct that, and run this test again.");
            return;
        }
        String shortTimeout = settings.attachTimeoutProblem(0);
        if (shortTimeout.isEmpty()) {
            print(
                    "OK",
                    "settings",
                    "brokerName=" + brokerName + ", " + (settings.observes ? "observe" : "full") + " mode");
        } else {
            fail("settings", shortTimeout, PluginSettings.ATTACH_TIMEOUT_REMEDY);
        }
        if (settings.isForcedToObserve) {
            fail("RocketMQ", settings.releaseProblem(), settings.releaseRemedy());
        } else if (!settings.releaseProblem().isEmpty()) {
            print("WARNING", "RocketMQ", settings.releaseProblem());
            printRemedy(settings.releaseRemedy());
        }
        List<NodeProbe> probes = NodeProbe.all(settings, brokerName);
        probes.forEach(probe -> report(probe, probes));
        compare(probes);
    }

    /** Returns the release in whose lib directory this jar is, or null. The class path is that of bin/mqbroker. */
    private @Nullable RocketMqVersion installedRelease() {
        Path jar = Paths.get(System.getProperty("java.class.path")).toAbsolutePath();
        if (!Files.isRegularFile(jar)) {
            return null;
        }
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(jar.resolveSibling("."), "*.jar")) {
            List<URL> classPath = new ArrayList<>();
            classPath.add(jar.resolveSibling("../conf").toUri().toURL());
            for (Path other : jars) {
                classPath.add(other.toUri().toURL());
            }
            RocketMqVersion release = RocketMqVersion.on(classPath.toArray(new URL[0]));
            if (release == null) {
                print(
                        "WARNING",
                        "RocketMQ",
                        "its release was not checked, because this jar is not in its lib directory");
            }
            return release;
        } catch (IOException e) {
            print("WARNING", "RocketMQ", "its release was not checked: " + e);
            return null;
        }
    }

    /** RocketMQ's default is the host's name. */
    private static String brokerName(Properties brokerConf) {
        try {
            String name = brokerConf.getProperty("brokerName");
            return name == null ? InetAddress.getLocalHost().getHostName() : name;
        } catch (IOException e) {
            throw new IllegalArgumentException("brokerName is not set, and this host's name does not resolve", e);
        }
    }

    private void report(NodeProbe probe, List<NodeProbe> all) {
        Diagnosis failure = probe.failure();
        if (failure == null) {
            print("OK", probe.name(), "node " + probe.nodeId() + " accepts this broker");
            return;
        }
        String cause = failure.cause + " (" + probe.details() + ")";
        // A name can have an address on which no node listens, such as that of IPv6. The plug-in then takes the next.
        if (all.stream().anyMatch(other -> other.server.equals(probe.server) && other.failure() == null)) {
            print("WARNING", probe.name(), cause);
            printRemedy(failure.remedy);
        } else {
            fail(probe.name(), cause, failure.remedy);
        }
    }

    private void compare(List<NodeProbe> probes) {
        List<NodeProbe> reached =
                probes.stream().filter(probe -> probe.failure() == null).collect(Collectors.toList());
        Set<String> nodes = reached.stream().map(NodeProbe::nodeId).collect(Collectors.toSet());
        if (reached.stream().map(NodeProbe::clusterId).distinct().count() > 1) {
            fail(
                    "settings",
                    "tidemarkServers has nodes of several Tidemark clusters: "
                            + reached.stream()
                                    .map(probe -> probe.name() + " has clusterId=" + probe.clusterId())
                                    .collect(Collectors.joining(", ")),
                    "List only the nodes of one cluster.");
        } else if (reached.size() == probes.size()
                && nodes.size() == 1
                && reached.get(0).hasPeers()) {
            UncoveredKind risk = Gap.ONE_SERVER.found();
            print("WARNING", "settings", risk.description);
            printRemedy(risk.remedy);
        }
    }

    private void fail(String subject, String cause, String remedy) {
        hasFailed = true;
        print("FAILED", subject, cause);
        printRemedy(remedy);
    }

    /** A text can come from a server, and must not control the terminal. */
    private void print(String outcome, String subject, String text) {
        out.printf("%-8s %s: %s%n", outcome, subject, text.replaceAll("[\\p{Cc}\\p{Cf}]", "?"));
    }

    private void printRemedy(String remedy) {
        out.println("         Remedy: " + remedy);
    }
}
