package io.tidemark.dist.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.failover.cluster.EndedProgram;
import io.tidemark.failover.wire.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Plays Kubernetes for the rendered chart, with TLS and accounts, and follows docs/operating/kubernetes.md. */
@Tag("slow")
class ChartClusterTest {

    private static final String NODES = "StatefulSet";
    private static final List<String> PODS = List.of("tidemark-0", "tidemark-1", "tidemark-2");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final Map<String, Container> pods = new HashMap<>();
    private final Map<String, Path> claims = new HashMap<>();
    private Release release;
    private Engine engine;

    @BeforeEach
    void prepare() throws Exception {
        Tools.assumeInstalled("helm");
        release = render();
        engine = new Engine(directory);
        engine.buildStartCache();
        createTlsSecret("client");
        createTlsSecret("raft");
        Path accounts = Files.createDirectory(directory.resolve("accounts"));
        Files.writeString(accounts.resolve("accounts.conf"), "ops.secretKey=Kc4MvA8iJt0pFn6R\nops.*@*=ADMIN\n");
        Files.writeString(accounts.resolve("admin.secret"), "Kc4MvA8iJt0pFn6R");
        protect(accounts);
    }

    @AfterEach
    void removeContainers() {
        if (engine != null) {
            engine.close();
        }
    }

    @Test
    void keepsEveryAcknowledgedCommitFromInstallationToRestore() throws Exception {
        install();
        Container load = startLoad();
        verify(load, "installation");

        for (String pod : List.of("tidemark-2", "tidemark-1", "tidemark-0")) {
            delete(pod);
            createAndPublishLate(pod);
            pod(pod).awaitHealthy(probe("readiness"));
            verify(load, "restart of " + pod);
        }

        loseOneVolumeAndReplace();
        verify(load, "replacement");
        load.kill();

        Path backup = backUp();
        loseAllVolumes();
        restore(backup);
    }

    /** No name resolves until all nodes and the Job are running. */
    private void install() throws Exception {
        Container job = engine.start(
                "bootstrap",
                release.environment("Job", "bootstrap"),
                mounts("Job", "bootstrap"),
                Tools.strings(release.container("Job").path("command")));
        for (String pod : PODS) {
            create(pod);
        }
        for (String pod : PODS) {
            pod(pod).awaitHealthy(probe("startup"));
        }
        for (String pod : PODS) {
            assertWaits(pod);
        }
        for (String pod : PODS) {
            engine.publish(pod(pod));
        }
        job.awaitSuccess();
        for (String pod : PODS) {
            pod(pod).awaitHealthy(probe("readiness"));
        }
    }

    private void loseOneVolumeAndReplace() throws Exception {
        delete("tidemark-1");
        claims.remove("tidemark-1");
        createAndPublishLate("tidemark-1");
        pod("tidemark-1").awaitOutput("must not vote");
        assertWaits("tidemark-1");

        pod("tidemark-1").tidemark("member replace tidemark-1 --execute");

        pod("tidemark-1").awaitHealthy(probe("readiness"));
        List<JsonNode> lines = new ArrayList<>();
        for (String pod : PODS) {
            lines.addAll(log(pod));
        }
        assertThat(lines).anyMatch(line -> line.at("/audit/account").asText().equals("ops"));
    }

    private Path backUp() throws IOException {
        pod("tidemark-0").tidemark("backup /var/lib/tidemark/backup.json");
        return Objects.requireNonNull(claims.get("tidemark-0")).resolve("backup.json");
    }

    private void loseAllVolumes() throws Exception {
        PODS.forEach(pod -> pod(pod).kill());
        claims.clear();
        assertThat(render("--is-upgrade").all("Job")).isEmpty();
        for (String pod : PODS) {
            engine.publish(create(pod));
        }
        for (String pod : PODS) {
            pod(pod).awaitOutput("found no cluster");
        }

        EndedProgram read = pod("tidemark-0").exec(List.of("tidemark", "groups", "list"));

        assertThat(read.code()).as(read.said()).isNotZero();
        PODS.forEach(this::assertWaits);
    }

    private void restore(Path backup) throws Exception {
        for (String pod : PODS) {
            delete(pod);
        }
        Release running = release;
        release = render("--is-upgrade", "--set=maintenance=true");
        Container maintenance = create("tidemark-0");
        Files.write(claim("tidemark-0").resolve("backup.json"), Files.readAllBytes(backup));
        maintenance.awaitHealthy(List.of("test", "-r", "/var/lib/tidemark/backup.json"));
        maintenance.tidemark("restore /var/lib/tidemark/backup.json --execute");
        maintenance.kill();

        release = running;
        for (String pod : PODS) {
            engine.publish(create(pod));
        }
        pod("tidemark-0").awaitHealthy(probe("readiness"));
        for (String pod : List.of("tidemark-1", "tidemark-2")) {
            pod("tidemark-0").tidemark("member add %s=%s:10912 --execute".formatted(pod, release.hostOf(pod)));
            pod("tidemark-0").tidemark("member promote %s --execute".formatted(pod));
            pod(pod).awaitHealthy(probe("readiness"));
        }
        assertThat(pod("tidemark-2").tidemark("offsets get --group load --output csv"))
                .contains(",topic20,load,0,20,");
    }

    /** The memory limit is given to the JVM, because the containers have no control groups. */
    private static Release render(String... options) {
        List<String> all = new ArrayList<>(List.of(
                Release.SECURED,
                "--set=logFormat=json,settings.electionTimeoutMillis=1000",
                "--set=javaOptions=-XX:MaxRAM=2g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC"));
        all.addAll(List.of(options));
        return Release.render(all.toArray(String[]::new));
    }

    private void assertWaits(String pod) {
        assertThat(pod(pod).exec(probe("liveness")).code())
                .as("%s is live", pod)
                .isZero();
        EndedProgram ready = pod(pod).exec(probe("readiness"));
        assertThat(ready.code()).isOne();
        assertThat(ready.said()).contains("\"ready\":false");
    }

    /** Returns a command that requests the probe's path. */
    private List<String> probe(String kind) {
        String path = release.container(NODES)
                .requiredAt("/" + kind + "Probe/httpGet/path")
                .asText();
        return List.of("healthcheck", path.replace("/health/", ""));
    }

    private Container create(String pod) throws IOException {
        JsonNode command = release.container(NODES).path("command");
        Container container = engine.start(
                release.hostOf(pod),
                release.environment(NODES, pod),
                mounts(NODES, pod),
                command.isEmpty() ? engine.image().entryPoint() : Tools.strings(command));
        pods.put(pod, container);
        return container;
    }

    /** The others resolve the pod's name to its previous address until the node is running. */
    private void createAndPublishLate(String pod) throws IOException {
        create(pod).awaitHealthy(probe("startup"));
        engine.publish(pod(pod));
    }

    private void delete(String pod) throws Exception {
        pod(pod).stop();
        engine.remove(pod(pod));
        assertThat(log(pod)).anyMatch(line -> line.path("message").asText().contains("listens on"));
        assertThat(pod(pod).output()).doesNotContain("is not a setting");
        assertThat(pod(pod).errors()).isEmpty();
    }

    /** Parses the complete lines of a node's output, all of which must be JSON. */
    private List<JsonNode> log(String pod) throws IOException {
        String output = pod(pod).output();
        return output.substring(0, output.lastIndexOf('\n'))
                .lines()
                .map(Tools::json)
                .toList();
    }

    private Container startLoad() throws IOException {
        Map<String, Path> mounts = mounts("Job", "load");
        mounts.put("/opt/load", Path.of("target/test-classes").toAbsolutePath());
        return engine.start(
                "load",
                release.environment("Job", "load"),
                mounts,
                List.of(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Dsun.net.inetaddr.ttl=1", // instead of the readiness probe's delay
                        "-cp",
                        "/opt/load:/opt/tidemark/lib/*",
                        CheckedLoad.class.getName()));
    }

    private static void verify(Container load, String step) throws IOException {
        load.send(step);
        load.awaitOutput("verified " + step);
    }

    /** Returns the Secrets and the claim that a container mounts. The engine itself provides /tmp. */
    private Map<String, Path> mounts(String kind, String pod) throws IOException {
        Map<String, Path> volumes = new HashMap<>();
        for (JsonNode claim : release.only(kind).at("/spec/volumeClaimTemplates")) {
            volumes.put(claim.at("/metadata/name").asText(), claim(pod));
        }
        for (JsonNode volume : release.pod(kind).path("volumes")) {
            if (volume.has("secret")) {
                volumes.put(
                        volume.path("name").asText(),
                        directory.resolve(volume.at("/secret/secretName").asText()));
            }
        }
        Map<String, Path> mounts = new HashMap<>();
        for (JsonNode mount : release.container(kind).path("volumeMounts")) {
            String path = mount.path("mountPath").asText();
            if (!path.equals("/tmp")) {
                mounts.put(
                        path,
                        Objects.requireNonNull(volumes.get(mount.path("name").asText()), path));
            }
        }
        return mounts;
    }

    private Path claim(String pod) throws IOException {
        if (!claims.containsKey(pod)) {
            claims.put(pod, engine.newVolume());
        }
        return Objects.requireNonNull(claims.get(pod));
    }

    private Container pod(String name) {
        return Objects.requireNonNull(pods.get(name), name);
    }

    private void createTlsSecret(String name) throws IOException {
        Path secret = directory.resolve(name);
        CertificateAuthority.create(secret)
                .issue(
                        "tls",
                        PODS.stream().map(pod -> "DNS:" + release.hostOf(pod)).toArray(String[]::new));
        protect(secret);
    }

    /** Gives a Secret's files the owner and mode that they get in a pod. */
    private void protect(Path secret) {
        Tools.run(
                "chgrp",
                "-R",
                release.pod(NODES).requiredAt("/securityContext/fsGroup").asText(),
                secret.toString());
        Tools.run("chmod", "-R", "ug=rX,o=", secret.toString());
    }
}
