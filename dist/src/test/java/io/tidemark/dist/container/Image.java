package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A stand-in for the image: a root directory with the unpacked package, and the Dockerfile's environment, user and
 * commands. This machine's system directories and Java take the place of the base image.
 *
 * @param healthCheck the command of the HEALTHCHECK instruction
 */
record Image(
        Path root, Map<String, String> environment, String user, List<String> entryPoint, List<String> healthCheck) {

    /** The directories that each container mounts from this machine. */
    static List<Path> systemDirectories() {
        return Stream.of("/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc", System.getProperty("java.home"))
                .map(Path::of)
                .filter(Files::isDirectory)
                .toList();
    }

    static Image build(Path root) throws IOException {
        Path home = Files.createDirectories(root.resolve("opt/tidemark"));
        Tools.run("tar", "-xzf", System.getProperty("tidemark.package"), "--strip-components=1", "-C", home.toString());

        List<String> dockerfile = Files.readAllLines(Tools.PROJECT.resolve("Dockerfile"));
        Map<String, String> environment = new HashMap<>(Map.of("JAVA_HOME", System.getProperty("java.home")));
        for (String pair : arguments(dockerfile, "ENV")) {
            int equals = pair.indexOf('=');
            environment.put(
                    pair.substring(0, equals), pair.substring(equals + 1).replace("$PATH", "/usr/bin:/bin"));
        }
        return new Image(
                root,
                environment,
                only(dockerfile, "USER"),
                command(only(dockerfile, "ENTRYPOINT")),
                command(only(dockerfile, "HEALTHCHECK")));
    }

    /** Returns this image with the user of the Dockerfile's RUN instructions. */
    Image asRoot() {
        return new Image(root, environment, "0:0", entryPoint, healthCheck);
    }

    private static List<String> arguments(List<String> dockerfile, String instruction) {
        return dockerfile.stream()
                .filter(line -> line.startsWith(instruction + " "))
                .map(line -> line.substring(instruction.length() + 1))
                .toList();
    }

    private static String only(List<String> dockerfile, String instruction) {
        List<String> found = arguments(dockerfile, instruction);
        assertThat(found).as(instruction).hasSize(1);
        return found.get(0);
    }

    private static List<String> command(String arguments) {
        return Tools.strings(Tools.json(arguments.substring(arguments.indexOf('['))));
    }
}
