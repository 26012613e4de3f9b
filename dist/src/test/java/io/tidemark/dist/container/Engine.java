package io.tidemark.dist.container;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tidemark.failover.cluster.NodeNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A stand-in for a container engine. Each container gets a network namespace with a new IP address, on a bridge that has
 * no link to this machine. It resolves names only through a hosts file of its own. Needs root. Owned by the test's thread.
 */
final class Engine implements AutoCloseable {

    /** A hosts file is overwritten in place with this many bytes, so that a reader never finds it truncated. */
    private static final int HOSTS_BYTES = 1_024;

    private final Path directory;
    private final Image image;
    private final String bridge = "tmc" + ProcessHandle.current().pid();
    private final List<String> namespaces = new ArrayList<>();
    private final List<Container> containers = new ArrayList<>();

    /** The published addresses, by host name. */
    private final Map<String, String> published = new HashMap<>();

    Engine(Path directory) throws IOException {
        assumeTrue(NodeNetwork.isAvailable(), "network namespaces need root and iproute2");
        this.directory = directory;
        this.image = Image.build(directory.resolve("root"));
    }

    Image image() {
        return image;
    }

    /** Creates an empty directory that the image's user owns. */
    Path newVolume() throws IOException {
        Path volume = Files.createTempDirectory(directory, "volume");
        Tools.run("chown", image.user(), volume.toString());
        return volume;
    }

    /**
     * Starts a container. Only the container itself can resolve its host name, until it is {@linkplain #publish published}.
     *
     * @param mounts directories of this machine, by their path in the container
     */
    Container start(String host, Map<String, String> environment, Map<String, Path> mounts, List<String> command)
            throws IOException {
        return start(image, host, environment, mounts, command);
    }

    /** Does what the Dockerfile's "RUN start-cache" does. */
    void buildStartCache() throws IOException, InterruptedException {
        Path cache = Files.createDirectory(directory.resolve("cache"));
        start(image.asRoot(), "build", Map.of(), Map.of("/var/cache", cache), List.of("start-cache"))
                .awaitSuccess();
        Files.move(cache, image.root().resolve("var/cache"), StandardCopyOption.REPLACE_EXISTING);
    }

    private Container start(
            Image image, String host, Map<String, String> environment, Map<String, Path> mounts, List<String> command)
            throws IOException {
        int number = containers.size() + 1;
        String address = "10.214.0." + number;
        String namespace = connect(number, address);
        Path files = Files.createDirectory(directory.resolve(number + "-" + host));
        Container container = new Container(image, namespace, host, address, files, environment, mounts);
        containers.add(container);
        writeHosts(container);
        container.start(command);
        return container;
    }

    /** Makes a container's host name resolve to it everywhere. Until then, the name has its earlier address, if any. */
    void publish(Container container) throws IOException {
        published.put(container.host(), container.address());
        for (Container each : containers) {
            writeHosts(each);
        }
    }

    /** Unplugs a container that has exited, so that packets to its address get no response. */
    void remove(Container container) {
        ip("-n %s link set dev eth0 down".formatted(container.namespace()));
    }

    @Override
    public void close() {
        containers.forEach(Container::kill);
        namespaces.forEach(namespace -> ip("netns del " + namespace));
    }

    private String connect(int number, String address) {
        if (namespaces.isEmpty()) {
            addNamespace(bridge);
            ip("-n %s link add name switch up type bridge".formatted(bridge));
        }
        String namespace = bridge + "x" + number;
        addNamespace(namespace);
        ip("-n %s link add name eth0 type veth peer name port%d netns %s".formatted(namespace, number, bridge));
        ip("-n %s link set dev port%d master switch up".formatted(bridge, number));
        ip("-n %s addr add %s/24 dev eth0".formatted(namespace, address));
        ip("-n %s link set dev eth0 up".formatted(namespace));
        ip("-n %s link set dev lo up".formatted(namespace));
        return namespace;
    }

    private void addNamespace(String name) {
        ip("netns add " + name);
        namespaces.add(name);
    }

    private void writeHosts(Container container) throws IOException {
        Map<String, String> visible = new HashMap<>(published);
        visible.put("localhost", "127.0.0.1");
        visible.put(container.host(), container.address());
        String lines = visible.entrySet().stream()
                .map(entry -> entry.getValue() + " " + entry.getKey() + "\n")
                .collect(Collectors.joining());
        byte[] padded = (lines + "\n".repeat(HOSTS_BYTES - lines.length())).getBytes(US_ASCII);
        Files.write(container.hostsFile(), padded, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private static void ip(String arguments) {
        Tools.run(("ip " + arguments).split(" ", -1));
    }
}
