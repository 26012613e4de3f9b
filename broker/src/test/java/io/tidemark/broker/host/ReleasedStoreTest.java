package io.tidemark.broker.host;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.offsets.StockOffsetTable;
import io.tidemark.broker.host.release.Mechanisms;
import io.tidemark.broker.host.release.RocketMqVersion;
import io.tidemark.broker.sync.RecordedLog;
import io.tidemark.broker.sync.SystemEnvironment;
import io.tidemark.broker.sync.decision.Evidence;
import io.tidemark.broker.sync.decision.StoredState;
import io.tidemark.broker.sync.journal.StandbyJournal;
import io.tidemark.broker.sync.port.Mode;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.sync.term.Context;
import io.tidemark.broker.sync.term.OwnStore;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Row;
import io.tidemark.broker.wire.Tidemark;
import io.tidemark.testkit.Fixture;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.apache.rocketmq.broker.BrokerController;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** RocketMQ loads the stores that each release's jar has left behind, and today's plug-in reads them. */
@Tag("system")
class ReleasedStoreTest {
    private final RecordedLog log = new RecordedLog();
    private final SystemEnvironment environment = new SystemEnvironment(log);

    @TempDir
    Path directory;

    static List<Fixture> fixtures() {
        return Fixture.sampleSince("0.2.0");
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aMasterTrustsItsTableAndProvesItsLog(Fixture fixture) throws Exception {
        try (LoadedBroker broker = load(fixture, "master")) {
            OwnStore store = open(broker, Role.master(0));

            assertTrusted(store, fixture);
            Evidence evidence = store.evidence(claimInTidemark(fixture));
            // The jar of 0.2.0 stored no lineage, so its broker keeps its own offsets.
            boolean hasLineage = fixture.isSince("0.3.0");
            assertThat(evidence.log).isEqualTo(hasLineage ? Evidence.Log.SAME : Evidence.Log.UNKNOWN);
            assertThat(evidence.table).isEqualTo(hasLineage ? Evidence.Table.EQUAL : Evidence.Table.NEWER);
        }
    }

    @ParameterizedTest
    @MethodSource("fixtures")
    void aSlaveTrustsItsTableAndRestoresItsStandbyState(Fixture fixture) throws Exception {
        try (LoadedBroker broker = load(fixture, "slave")) {
            OwnStore store = open(broker, Role.SLAVE);

            assertTrusted(store, fixture);
            if (fixture.isSince("0.5.0")) {
                StoredState state = Objects.requireNonNull(
                        Objects.requireNonNull(new StandbyJournal(store, environment, log).restore(), "no standby")
                                .state());
                assertThat(state.claim.token).isEqualTo(claimInTidemark(fixture).token);
                assertThat(state.claim.owner).isEqualTo(claimInTidemark(fixture).owner);
                Map<String, Map<Integer, Long>> rows = new HashMap<>();
                for (Row row : state.rows.values()) {
                    for (int i = 0; i < row.size(); i++) {
                        assertThat(row.held(i)).isFalse();
                        rows.computeIfAbsent(row.key(), key -> new HashMap<>()).put(row.queueId(i), row.offset(i));
                    }
                }
                assertThat(rows).isEqualTo(reportedRows(fixture));
            }
        }
    }

    private void assertTrusted(OwnStore store, Fixture fixture) throws IOException {
        assertThat(reportedRows(fixture))
                .hasSize(2)
                .allSatisfy((row, offsets) ->
                        assertThat(store.offsets.rows().get(row)).isEqualTo(offsets));
        assertThat(store.record.isEdited()).as("taken for edited").isFalse();
        assertThat(store.mark.read().store).as("the store that the table names").isEqualTo(store.record.id());
        assertThat(log.lines).isEmpty();
        assertThat(log.errors).isEmpty();
    }

    /** Without {@code tidemarkServers}, the plug-in leaves the files to this test. */
    private LoadedBroker load(Fixture fixture, String replica) throws Exception {
        fixture.unpack("broker.tar.gz", directory);
        Properties conf = new Properties();
        conf.putAll(Map.of(
                "brokerName", "broker-a",
                "brokerIP1", "127.0.0.1",
                "namesrvAddr", "127.0.0.1:1",
                "mappedFileSizeCommitLog", "65536",
                "mappedFileSizeConsumeQueue", "2000",
                "timerWheelEnable", "false",
                "enableCompaction", "false"));
        return new LoadedBroker(directory.resolve(replica), conf);
    }

    private OwnStore open(LoadedBroker loaded, Role role) throws IOException {
        BrokerController controller = loaded.controller();
        Hooks hooks = new Hooks(log);
        RocketMqVersion version = RocketMqVersion.current();
        StockOffsetTable table = new StockOffsetTable(controller, Mode.FULL, hooks);
        RocketMqBroker broker =
                new RocketMqBroker(controller, table, version, new Mechanisms(version, false), Mode.FULL, 0, hooks);
        OwnStore store = new Context(broker, ReleasedStoreTest::noConnection, 0, Mode.FULL, environment, log).store;
        store.trustLoadedTable(role);
        return store;
    }

    private static Tidemark noConnection() {
        throw new AssertionError("reading the store needs no node");
    }

    private static Map<String, Map<Integer, Long>> reportedRows(Fixture fixture) throws IOException {
        Map<String, Map<Integer, Long>> rows = new HashMap<>();
        fixture.reports("broker.txt").values().stream()
                .flatMap(List::stream)
                .forEach(position -> rows.computeIfAbsent(
                                position.required("topic").asText() + "@"
                                        + position.required("group").asText(),
                                row -> new HashMap<>())
                        .put(
                                position.required("queueId").asInt(),
                                position.required("offset").asLong()));
        return rows;
    }

    private static MasterClaim claimInTidemark(Fixture fixture) throws IOException {
        JsonNode claim = fixture.backup().requiredAt("/tidemark/claims/broker-a");
        return new MasterClaim(
                claim.required("token").asLong(),
                claim.required("epoch").asLong(),
                claim.required("session").asLong(),
                claim.required("sequence").asLong(),
                0,
                claim.required("mark").asLong(),
                claim.required("markEpoch").asLong(),
                claim.required("logPosition").asLong(),
                0,
                claim.required("owner").asText(),
                false,
                claim.path("lineage").asText());
    }
}
