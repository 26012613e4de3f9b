package io.tidemark.raft.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.raft.BackupBootstrap;
import io.tidemark.raft.StoreSettings;
import io.tidemark.raft.StoreSettings.MemberAddress;
import io.tidemark.raft.SurvivorBootstrap;
import io.tidemark.raft.TestSettings;
import io.tidemark.raft.identity.BootstrapFile;
import io.tidemark.raft.identity.BootstrapRecord;
import io.tidemark.raft.identity.IdentitySettings;
import io.tidemark.raft.identity.OfflineBootstrapper;
import io.tidemark.raft.rpc.HelloReply;
import io.tidemark.raft.rpc.HelloRequest;
import io.tidemark.raft.rpc.Ports;
import io.tidemark.raft.rpc.RaftRpc;
import io.tidemark.raft.storage.DataDirectory;
import io.tidemark.raft.storage.LastTable;
import io.tidemark.raft.storage.NewStorage;
import io.tidemark.table.Claimant;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.snapshot.OffsetSnapshotWriter;
import io.tidemark.table.snapshot.SnapshotOrigin;
import io.tidemark.table.stopped.BootstrapPlan;
import io.tidemark.table.stopped.BootstrapPlan.Standing;
import io.tidemark.table.stopped.OfflineBootstrap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the objections to n1 continuing alone, while its settings also name n2. */
class SingleNodeBootstrapTest {

    @TempDir
    Path temporary;

    private final OffsetTable table = new OffsetTable();
    private Endpoint own = new Endpoint();
    private Endpoint named = new Endpoint();
    private Endpoint unnamed = new Endpoint();
    private DataDirectory directory = DataDirectory.at(Path.of(""));

    @BeforeEach
    void choose() throws IOException {
        List<Endpoint> addresses = Ports.free(3);
        own = addresses.get(0);
        named = addresses.get(1);
        unnamed = addresses.get(2);
        directory = DataDirectory.at(temporary.resolve("n1"));
        Files.createDirectories(directory.root());
        assertThat(table.apply(1, 1, 1_000, editor -> editor.put("orders@billing", 0, 7)))
                .isEqualTo(1);
    }

    @Test
    void recoveryIsRejectedIfTheNodeKnowsNoVoter() throws Exception {
        String cluster = joinCluster();
        NewStorage.create(directory);

        assertThatThrownBy(() -> SurvivorBootstrap.prepare(settings(), false))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("knows of no voter", cluster);
    }

    @Test
    void recoveryChecksFormerVotersAndConfiguredPeers() throws Exception {
        String cluster = joinCluster();
        storeWithVoter(unnamed);
        assertThat(recovery().objection()).isEmpty();
        for (Endpoint other : List.of(named, unnamed)) {
            try (RaftRpc running = running(other, cluster, "")) {
                assertThat(recovery().objection()).contains("n2 runs at " + running.address());
            }
        }
    }

    @Test
    void nodeOfAReplacedClusterIsDirectedToMemberAdd() throws Exception {
        String cluster = joinCluster();
        storeWithVoter(named);
        try (RaftRpc running = running(named, "another", "one-more," + cluster)) {
            assertThat(recovery().objection())
                    .contains(
                            "n2 runs at " + running.address(),
                            "another has replaced this node's cluster",
                            "member add");
        }
        try (RaftRpc running = running(named, "another", "")) {
            assertThat(recovery().objection())
                    .as("%s belongs to another cluster", running)
                    .isEmpty();
        }
    }

    @Test
    void backupReplacesACorruptIdentity() throws Exception {
        String cluster = joinCluster();
        storeWithVoter(own);
        Files.writeString(directory.identityFile(), "damaged");
        assertThatThrownBy(() -> SurvivorBootstrap.prepare(settings(), false))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("identity", "restore any node's consumerOffset.json as a backup");

        try (OfflineBootstrap bootstrap = BackupBootstrap.prepare(settings(), backup(), true)) {
            assertThat(bootstrap.plan().standing()).isEqualTo(Standing.USED);
            assertThat(bootstrap.carryOut("")).isNotEqualTo(cluster);
        }
        assertThat(restoration().standing()).isEqualTo(Standing.FOUNDED);
    }

    @Test
    void aRestoreKeepsClaimsAndTheirUnseenChanges() throws Exception {
        table.apply(2, 1, 1_000, editor -> editor.putClaim("", new Claimant(1, "host:10911", 9, false), 1_000));
        table.apply(3, 1, 1_000, editor -> editor.putHeld("orders@billing", 0, 2));
        try (OfflineBootstrap bootstrap = BackupBootstrap.prepare(settings(), backup(), true)) {
            assertThat(bootstrap.carryOut("")).isNotEmpty();
        }

        OffsetTable restored = LastTable.read(directory, FormatLevel.OLDEST).table();
        assertThat(restored.summary()).isEqualTo(table.summary());
        assertThat(restored.claims()).isEqualTo(table.claims());
        assertThat(restored.claims().get(0).unseenChanges()).isEqualTo(1);
    }

    @Test
    void bootstrapRecordsItsUserCommandAndReason() throws Exception {
        String cluster = joinCluster();
        Instant before = Instant.now();
        String bootstrapped;
        try (OfflineBootstrap bootstrap = BackupBootstrap.prepare(settings(), backup(), true)) {
            bootstrapped = bootstrap.carryOut("drill");
        }

        List<BootstrapRecord> told = new ArrayList<>();
        new BootstrapFile(directory).tell(told::add);
        assertThat(told).singleElement().satisfies(bootstrap -> {
            assertThat(bootstrap.time()).isBetween(before, Instant.now());
            assertThat(bootstrap.user()).isEqualTo(System.getProperty("user.name"));
            assertThat(bootstrap.command()).isEqualTo("restore");
            assertThat(bootstrap.reason()).isEqualTo("drill");
            assertThat(bootstrap.index()).isEqualTo(1);
            assertThat(bootstrap.clusterId()).isEqualTo(bootstrapped);
            assertThat(bootstrap.replaced().split(",", -1)).containsExactly("older", cluster);
        });
    }

    @Test
    void partialExportIsRejectedAsABackup() throws Exception {
        Path all = written(SnapshotOrigin.export("older", true));
        try (OfflineBootstrap bootstrap = BackupBootstrap.prepare(settings(), all, false)) {
            assertThat(bootstrap.plan().positions()).isEqualTo(1);
        }
        Path some = written(SnapshotOrigin.export("older", false));
        assertThatThrownBy(() -> BackupBootstrap.prepare(settings(), some, false))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(some.toString(), "partial export", "offsets import");
    }

    @Test
    void restoreIsRejectedWhileAnotherVoterRuns() throws Exception {
        String cluster = joinCluster();
        storeWithVoter(unnamed);

        assertThat(restoration().standing()).isEqualTo(Standing.USED);
        try (RaftRpc running = running(unnamed, cluster, "")) {
            assertThat(restoration().objection()).contains("n2 runs at " + running.address(), cluster);
        }
    }

    private BootstrapPlan restoration() throws IOException {
        try (OfflineBootstrap bootstrap = BackupBootstrap.prepare(settings(), backup(), false)) {
            return bootstrap.plan();
        }
    }

    private Path backup() throws IOException {
        return written(new SnapshotOrigin("older", "n3"));
    }

    private Path written(SnapshotOrigin origin) throws IOException {
        Path file = temporary.resolve("backup.json");
        assertThat(new OffsetSnapshotWriter()
                        .write(table.freeze(), origin, file)
                        .bytes())
                .isPositive();
        return file;
    }

    private BootstrapPlan recovery() throws IOException {
        try (OfflineBootstrap bootstrap = SurvivorBootstrap.prepare(settings(), false)) {
            return bootstrap.plan();
        }
    }

    /** Leaves the directory with an identity and without a storage. */
    private String joinCluster() throws Exception {
        String cluster = new OfflineBootstrapper(IdentitySettings.of(settings()), directory)
                .bootstrap(new LastTable(table, 1, 1, List.of()), "", "recover", "");
        Files.move(directory.raft(), temporary.resolve("unused"));
        return cluster;
    }

    private void storeWithVoter(Endpoint voter) throws IOException {
        NewStorage.create(directory, new SnapshotOrigin("cluster", "n1"), table.freeze(), 1, 1, voter);
    }

    /** Starts a node that says which cluster it belongs to. */
    private static RaftRpc running(Endpoint address, String cluster, String replaced) throws IOException {
        Ports.awaitFree(address);
        RaftRpc rpc = new RaftRpc(address);
        rpc.serve(
                HelloRequest.class,
                HelloReply.class,
                Runnable::run,
                (request, reply) -> reply.accept(
                        HelloReply.formed("n2", "incarnation", cluster, "", replaced, FormatLevel.NEWEST)));
        rpc.start();
        return rpc;
    }

    private StoreSettings settings() {
        return TestSettings.of(
                "n1",
                List.of(
                        new MemberAddress("n1", own.getIp(), own.getPort()),
                        new MemberAddress("n2", named.getIp(), named.getPort())),
                directory.root(),
                directory.logPath(),
                false);
    }
}
