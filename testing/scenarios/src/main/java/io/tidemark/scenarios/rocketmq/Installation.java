package io.tidemark.scenarios.rocketmq;

import io.tidemark.testkit.RocketMqLauncher;
import io.tidemark.testkit.RocketMqServer;
import io.tidemark.testkit.cluster.EndedProgram;
import io.tidemark.testkit.cluster.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A RocketMQ home directory with {@code lib} and {@code conf}, from which one program is started. */
public final class Installation {

    /** The address of every process. RocketMQ 4, a broker's replication port and the proxy's gRPC port listen on all. */
    public static final String HOST = RocketMqServer.HOST;

    private final Path home;
    private final boolean needsTls;
    private JavaRuntime java;

    /** Creates the directory, with links to the distribution's jars. */
    public Installation(Path home, Distribution distribution, JavaRuntime java) throws IOException {
        this(home, distribution.version(), distribution.jars(), java);
    }

    /** The same for any release. */
    public Installation(Path home, String version, List<Path> jars, JavaRuntime java) throws IOException {
        this.home = home;
        this.needsTls =
                jars.stream().anyMatch(jar -> jar.getFileName().toString().startsWith("rocketmq-proxy"));
        this.java = java;
        Files.createDirectories(lib());
        Files.createDirectories(conf());
        for (Path jar : jars) {
            Files.createSymbolicLink(lib().resolve(jar.getFileName()), jar);
        }
        if (version.startsWith("4.") || version.startsWith("5.0.")) {
            copyResource("logback4.xml", "logback_broker.xml");
            copyResource("logback4.xml", "logback_namesrv.xml");
            copyResource("logback4.xml", "logback_tools.xml");
        } else {
            copyResource("/rmq.logback.xml", "rmq.logback.xml");
        }
    }

    /** Uses a broker's directory that exists. */
    public Installation(Path home, JavaRuntime java) {
        this.home = home;
        this.needsTls = false;
        this.java = java;
    }

    /** Replaces the Java for the following starts. */
    public void useJava(JavaRuntime next) {
        java = next;
    }

    public Path home() {
        return home;
    }

    public Path lib() {
        return home.resolve("lib");
    }

    public Path conf() {
        return home.resolve("conf");
    }

    /** Writes a file into {@code conf}, where the program finds it as a resource. */
    public void writeResource(String name, String text) throws IOException {
        Path file = conf().resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    /** Compiles the resource {@code NAME.java.txt} in the package of {@code neighbour} against this installation's jars. */
    public void compile(Class<?> neighbour, String name, Path classes) throws IOException {
        Path source = classes.resolve(name + ".java");
        try (InputStream in = Objects.requireNonNull(neighbour.getResourceAsStream(name + ".java.txt"), name)) {
            Files.copy(in, source);
        }
        EndedProgram javac = EndedProgram.of(List.of(
                JavaRuntime.current().home().resolve("bin/javac").toString(),
                "-J-XX:TieredStopAtLevel=1",
                "--release=8",
                "-proc:none",
                "-cp",
                lib() + "/*",
                "-d",
                classes.toString(),
                source.toString()));
        if (!javac.isGood()) {
            throw new IOException("cannot compile " + source + ": " + javac.said());
        }
    }

    /**
     * Starts a program. On Java 8, {@code lib} is an extension directory, as in {@code bin/mqbroker} of RocketMQ's
     * container images and of releases up to 4.9.2. Otherwise it follows {@code conf} on the class path.
     */
    public JavaProcess start(List<String> jvmOptions, String mainClass, String... arguments) {
        List<String> command = new ArrayList<>(RocketMqLauncher.commonOptions(home));
        command.add("-Drmq.logback.configurationFile=" + conf().resolve("rmq.logback.xml"));
        if (!needsTls) {
            // A server otherwise spends seconds of each start on a self-signed certificate. Only gRPC clients use TLS.
            command.add("-Dtls.server.mode=disabled");
        }
        String classPath = "." + File.pathSeparator + conf();
        if (java.major() == 8) {
            command.add("-Djava.ext.dirs="
                    + String.join(
                            File.pathSeparator,
                            java.home().resolve("jre/lib/ext").toString(),
                            lib().toString(),
                            java.home().resolve("lib/ext").toString()));
        } else {
            classPath += File.pathSeparator + lib() + "/*";
            command.addAll(RocketMqLauncher.MODULE_OPTIONS);
            command.addAll(java.accessOptions());
        }
        command.addAll(jvmOptions);
        command.add(mainClass);
        command.addAll(List.of(arguments));
        return JavaProcess.start(java.home(), home, classPath, command);
    }

    private void copyResource(String resource, String fileName) throws IOException {
        try (InputStream in = Objects.requireNonNull(Installation.class.getResourceAsStream(resource), resource)) {
            Files.copy(in, conf().resolve(fileName));
        }
    }
}
