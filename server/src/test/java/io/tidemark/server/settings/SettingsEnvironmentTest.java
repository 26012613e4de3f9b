package io.tidemark.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsEnvironmentTest {

    private static final List<Setting<?>> SETTINGS = new Keys().all();

    private final Map<String, String> environment = new HashMap<>(Map.of(
            "TIDEMARK_NODE_ID", "n1",
            "TIDEMARK_MEMBERS", "n1=127.0.0.1:10912",
            "TIDEMARK_STORE_PATH_ROOT_DIR", "/data"));

    @Test
    void theEnvironmentAloneConfiguresANode() throws SettingsException {
        ServerSettings settings = load();

        assertThat(settings.store().nodeId()).isEqualTo("n1");
        assertThat(settings.shown()).contains(new ShownSetting("storePathRootDir", "/data", true));
    }

    @Test
    void everySettingHasAVariableOfItsOwn() {
        Map<String, String> all = new HashMap<>();
        SETTINGS.forEach(setting -> all.put(SettingsEnvironment.variable(setting), "1"));

        assertThat(SettingsEnvironment.read(all, SETTINGS).entries()).hasSameSizeAs(SETTINGS);
        assertThat(all).containsKeys("TIDEMARK_TLS_SERVER_TRUST_CERT_PATH", "TIDEMARK_TLS_SERVER_NEED_CLIENT_AUTH");
    }

    @Test
    void theCommandLineOverridesTheEnvironmentWhichOverridesTheFile(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("n1.conf"), "listenPort=1\nhttpPort=1\ngroupMetricsMax=1\n");
        environment.putAll(Map.of("TIDEMARK_LISTEN_PORT", "2", "TIDEMARK_HTTP_PORT", "2"));

        ServerSettings settings = ServerSettings.load(Optional.of(file), environment, Map.of("listenPort", "3"), false);

        assertThat(settings.listen().port()).isEqualTo(3);
        assertThat(settings.http().port()).isEqualTo(2);
        assertThat(settings.meteredGroups().max()).isEqualTo(1);
    }

    @Test
    void errorsNameTheVariable() {
        environment.remove("TIDEMARK_NODE_ID");
        environment.put("TIDEMARK_LISTEN_PORT", "http");

        assertThat(problems())
                .satisfiesExactly(
                        missing -> assertThat(missing).startsWith("TIDEMARK_NODE_ID: nodeId is missing"),
                        invalid -> assertThat(invalid).startsWith("TIDEMARK_LISTEN_PORT: listenPort=http, expected"));
    }

    @ParameterizedTest
    @CsvSource({
        "TIDEMARK_ACCOUNT_PATH, TIDEMARK_ACCOUNTS_PATH",
        "TIDEMARK_TLS_SERVER_KEYPASSWORD, TIDEMARK_TLS_SERVER_KEY_PASSWORD",
        "TIDEMARK_TLS_RAFT_ENABLED, TIDEMARK_TLS_RAFT_ENABLE",
        "TIDEMARK_nodeId, TIDEMARK_NODE_ID"
    })
    void aTypoIsAnErrorThatHidesTheValue(String typo, String meant) {
        environment.put(typo, "hunter2");

        assertThat(problems()).containsExactly(typo + ": unknown variable; rename it to " + meant + " or unset it");
    }

    @ParameterizedTest
    @CsvSource({
        "TIDEMARK_VERSION",
        "TIDEMARK_NODE",
        "TIDEMARK_PASSWORD",
        "TIDEMARK_BIN",
        "TIDEMARK_PID",
        "TIDEMARK_UID",
        "TIDEMARK_LOG",
        "TIDEMARK_SERVER",
        "TIDEMARK_NODE_IP",
        "TIDEMARK_HTTP_HOST",
        "TIDEMARK_ACCESS_KEY_2"
    })
    void anyOtherUnknownVariableIsAWarningThatHidesTheValue(String name) {
        SettingsEnvironment read = SettingsEnvironment.read(Map.of(name, "hunter2"), SETTINGS);

        assertThat(read.problems()).isEmpty();
        assertThat(read.warnings())
                .singleElement()
                .asString()
                .startsWith(name + " is not a setting")
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "PATH, /bin",
        "TIDEMARK_HEAP, 2g",
        "TIDEMARK_TLS_KEY, ops.key",
        "TIDEMARK_PORT, tcp://10.96.0.7:10911",
        "TIDEMARK_HTTP_PORT, tcp://10.96.0.8:10913",
        "TIDEMARK_PORT_10911_TCP, tcp://10.96.0.7:10911",
        "TIDEMARK_PORT_10911_TCP_ADDR, 10.96.0.7",
        "TIDEMARK_SERVICE_HOST, 10.96.0.7",
        "TIDEMARK_EU_SERVICE_PORT_HTTP, 10913"
    })
    void variablesOfOtherProgramsAreIgnored(String name, String value) {
        assertThat(SettingsEnvironment.read(Map.of(name, value), SETTINGS))
                .isEqualTo(new SettingsEnvironment(List.of(), List.of(), List.of()));
    }

    @Test
    void aPasswordIsNotShown() throws SettingsException {
        environment.put("TIDEMARK_TLS_SERVER_KEY_PASSWORD", "hunter2");

        assertThat(load().shown()).extracting(ShownSetting::value).doesNotContain("hunter2");
    }

    private ServerSettings load() throws SettingsException {
        return ServerSettings.load(Optional.empty(), environment, Map.of(), false);
    }

    private List<String> problems() {
        return catchThrowableOfType(SettingsException.class, this::load).problems();
    }
}
