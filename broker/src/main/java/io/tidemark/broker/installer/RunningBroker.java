package io.tidemark.broker.installer;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/** A broker or a local proxy on this host, as Linux shows it in /proc. The process may end at any time. */
final class RunningBroker {
    private static final String BROKER = "org.apache.rocketmq.broker.BrokerStartup";
    private static final String PROXY = "org.apache.rocketmq.proxy.ProxyStartup";

    /** The process's directory in /proc. */
    final Path process;

    final int user;
    private final List<String> arguments;

    private RunningBroker(Path process) throws IOException {
        this.process = process;
        user = BrokerUser.owner(process);
        arguments = Arrays.asList(read(process.resolve("cmdline")).split("\0", -1));
    }

    static List<RunningBroker> all(Path proc) throws IOException {
        List<RunningBroker> brokers = new ArrayList<>();
        for (Path process : list(proc, "[0-9]*")) {
            RunningBroker broker = of(process);
            if (broker != null) {
                brokers.add(broker);
            }
        }
        return brokers;
    }

    private static @Nullable RunningBroker of(Path process) {
        try {
            // The shells that start the JVM have the same arguments.
            if (!read(process.resolve("comm")).trim().equals("java")) {
                return null;
            }
            RunningBroker java = new RunningBroker(process);
            boolean isLocalProxy =
                    java.arguments.contains(PROXY) && !java.confName().isEmpty();
            return java.arguments.contains(BROKER) || isLocalProxy ? java : null;
        } catch (IOException e) {
            // The process has ended, or is hidden from this user.
            return null;
        }
    }

    /** Returns the settings file as the command line names it, or "". */
    String confName() {
        for (int i = 0; i < arguments.size(); i++) {
            String[] option = arguments.get(i).split("=", 2);
            if (option[0].matches("-c|--configFile|-bc|--brokerConfigPath")) {
                return option.length == 2 ? option[1] : i + 1 < arguments.size() ? arguments.get(i + 1) : "";
            }
        }
        // 'mqbroker --enable-proxy' starts a local proxy, whose broker has a default file.
        boolean isLocalProxy = arguments.contains(PROXY) && arguments.stream().anyMatch("local"::equalsIgnoreCase);
        return isLocalProxy
                ? homesOf("rocketmq-broker").stream()
                        .findFirst()
                        .map(home -> home.directory + "/conf/broker.conf")
                        .orElse("")
                : "";
    }

    /** Returns RocketMQ's directory if the process has the plug-in's jar open. */
    List<RocketMqHome> pluginHomes() {
        return homesOf("tidemark-broker");
    }

    private List<RocketMqHome> homesOf(String jar) {
        List<RocketMqHome> homes = new ArrayList<>();
        boolean unused = hasOpen(descriptor -> {
            Path file = Files.readSymbolicLink(descriptor);
            return file.toString().matches(".*/lib/" + jar + "[^/]*\\.jar")
                    && homes.add(new RocketMqHome(file.resolveSibling("..").normalize()));
        });
        return homes;
    }

    /** Returns a path to the settings file that is also valid if the process has another root directory. */
    Path conf() {
        return process.resolve((confName().startsWith("/") ? "root" : "cwd/") + confName());
    }

    boolean runsWith(Path conf) {
        try {
            return Files.isSameFile(conf(), conf);
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }

    /** A JVM keeps its jars open, whatever has become of the link through which it found them. */
    boolean runsFrom(RocketMqHome home) throws IOException {
        List<Path> jars = list(home.lib, "rocketmq-broker*.jar");
        for (Path jar : jars) {
            if (hasOpen(descriptor -> Files.isSameFile(descriptor, jar))) {
                return true;
            }
        }
        return false;
    }

    /** Compares the content, because each installation replaces the file, and another broker's may have brought this jar. */
    boolean runsWithJar(byte[] jar) {
        return hasOpen(
                descriptor -> Files.readSymbolicLink(descriptor).toString().contains("/tidemark-broker")
                        && Files.isRegularFile(descriptor)
                        && Files.size(descriptor) == jar.length
                        && Arrays.equals(Files.readAllBytes(descriptor), jar));
    }

    /** Returns the plug-in's system properties. */
    Properties overrides() {
        Properties overrides = new Properties();
        for (String argument : arguments) {
            if (argument.startsWith("-Dtidemark.")) {
                String[] property = argument.substring("-D".length()).split("=", 2);
                overrides.setProperty(property[0], property.length == 2 ? property[1] : "");
            }
        }
        return overrides;
    }

    private interface FileTest {
        boolean test(Path descriptor) throws IOException;
    }

    private boolean hasOpen(FileTest wanted) {
        try {
            return list(process.resolve("fd"), "*").stream().anyMatch(descriptor -> passes(wanted, descriptor));
        } catch (IOException e) {
            // The process has ended, or is hidden from this user.
            return false;
        }
    }

    private static boolean passes(FileTest wanted, Path descriptor) {
        try {
            return wanted.test(descriptor);
        } catch (IOException e) {
            // The process has closed the file meanwhile.
            return false;
        }
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }

    private static List<Path> list(Path directory, String glob) throws IOException {
        List<Path> entries = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, glob)) {
            stream.forEach(entries::add);
        } catch (DirectoryIteratorException e) {
            throw new IOException("cannot list " + directory, e);
        }
        return entries;
    }
}
