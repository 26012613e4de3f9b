package io.tidemark.broker.settings;

import static java.net.InetSocketAddress.createUnresolved;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PluginSettingsTest {
    private static final String SERVERS = "tidemarkServers=n1:10911";

    @TempDir
    Path directory;

    @Test
    void keysWithoutServersAreNamedWithoutTheirValues() {
        Properties conf = new Properties();
        conf.setProperty("brokerName", "broker-a");
        assertThat(PluginSettings.explainMissingServers(conf, new Properties())).isNull();

        conf.setProperty("tidmarkServers", "n1:10911");
        conf.setProperty("tidemarkSecretKey", "hunter2");
        assertThat(PluginSettings.load(conf, new Properties())).isNull();
        assertThat(PluginSettings.explainMissingServers(conf, new Properties()))
                .contains("tidemarkSecretKey, tidmarkServers")
                .doesNotContain("hunter2", "brokerName");
    }

    @Test
    void isAbsentWithoutAServer() throws IOException {
        assertThat(PluginSettings.load(properties("brokerName=a", "tidemarkStrict=true"), properties()))
                .isNull();
        assertThat(PluginSettings.load(properties(SERVERS), properties("tidemark.servers=")))
                .isNull();
    }

    @Test
    void ignoresACommentAfterAValue() throws IOException {
        PluginSettings settings = load(
                "tidemarkServers='n1:1' # the 'new' one",
                "tidemarkStrict=TRUE\t#checked",
                "tidemarkMode= # default",
                "tidemarkAccount=brokers # ours",
                "tidemarkSecretKey=#a#b # rotated");

        assertThat(settings.servers).containsExactly(createUnresolved("n1", 1));
        assertThat(settings.strict).isTrue();
        assertThat(requireNonNull(settings.account).readSecretKey()).isEqualTo("#a#b");
    }

    @ParameterizedTest
    @CsvSource({"key # 2, ''", "key#2, ''", "key, ' # rotated'", "key #2, ' # rotated'"})
    void keepsAHashThatIsPartOfAFilesName(String name, String comment) throws IOException {
        Path file = Files.write(directory.resolve(name), new byte[] {'s'});

        PluginSettings settings = load(SERVERS, "tidemarkAccount=brokers", "tidemarkSecretKeyFile=" + file + comment);

        assertThat(requireNonNull(settings.account).readSecretKey()).isEqualTo("s");
    }

    @Test
    void hasDefaults() throws IOException {
        PluginSettings settings = load(SERVERS);

        assertThat(settings.strict).isFalse();
        assertThat(settings.attachTimeoutMillis).isEqualTo(2_000);
        assertThat(settings.requestTimeoutMillis).isEqualTo(3_000);
        assertThat(settings.flushIntervalMillis).isEqualTo(250);
        assertThat(settings.account).isNull();
        assertThat(settings.tls).isNull();
    }

    @Test
    void prefersASystemPropertyAndIgnoresUnknownOnes() throws IOException {
        PluginSettings settings = requireNonNull(PluginSettings.load(
                properties(SERVERS, "tidemarkStrict=TRUE ", "tidemarkAttachTimeoutMillis=1"),
                properties("tidemark.servers=n2:1", "tidemark.attachTimeoutMillis=2", "tidemark.other=3")));

        assertThat(settings.servers).containsExactly(createUnresolved("n2", 1));
        assertThat(settings.attachTimeoutMillis).isEqualTo(2);
        assertThat(settings.strict).isTrue();
    }

    @Test
    void anObserverIsNeverStrict() throws IOException {
        PluginSettings settings = load(SERVERS, "tidemarkMode= \"Observe\"", "tidemarkStrict=true");

        assertThat(settings.observes).isTrue();
        assertThat(settings.strict).isFalse();
        assertThat(load(SERVERS, "tidemarkMode=full").observes).isFalse();
    }

    @Test
    void anInvalidModeObservesAndAnInvalidDurationKeepsItsDefault() throws IOException {
        PluginSettings settings = load(SERVERS, "tidemarkMode=ful", "tidemarkAttachTimeoutMillis=5s");

        assertThat(settings.observes).isTrue();
        assertThat(settings.attachTimeoutMillis).isEqualTo(2_000);
        assertThat(settings.servers).hasSize(1);
        assertThat(settings.problem()).contains("'ful'", "'5s'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tidemarkTls=yes", "tidemarkTlsKey=broker.key", "tidemarkAccount=brokers"})
    void anInvalidAccountOrTlsSettingLeavesNoServerToConnectTo(String line) throws IOException {
        assertThat(load(SERVERS, line).servers).isEmpty();
    }

    @Test
    void rejectsAnInvalidStrictEvenOnAnObserver() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> load(SERVERS, "tidemarkMode=observe", "tidemarkStrict=1"))
                .withMessage("tidemarkStrict: '1' is invalid, expected true or false");
    }

    @Test
    void namesTheSystemPropertyThatIsInvalid() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PluginSettings.load(properties(SERVERS), properties("tidemark.strict=yes")))
                .withMessage("-Dtidemark.strict: 'yes' is invalid, expected true or false");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "n_1:1,[::1]:2",
                "n_1:1;[::1]:2;",
                " \"n_1:1 , [::1]:2\" ",
                "'n_1:1', '[::1]:2'",
                "n_1:1,\u00a0[::1]:2\t",
                "n_1:1,[::1]:2,n_1:1"
            })
    void readsServersAsPeopleWriteThem(String text) throws IOException {
        assertThat(load("tidemarkServers=" + text).servers)
                .containsExactly(createUnresolved("n_1", 1), createUnresolved("::1", 2));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    tidemarkServers=n1                | tidemarkServers: 'n1' is invalid, expected host:port
                    tidemarkServers=n1:65536          | 'n1:65536' is invalid
                    tidemarkServers=::1:10911         | IPv6 address in brackets
                    tidemarkServers=,                 | ',' is invalid
                    tidemarkServers=n1:1#production   | Put comments on a line of their own
                    tidemarkMode=observer             | tidemarkMode: 'observer' is invalid, expected full or observe
                    tidemarkAttachTimeoutMillis=5s    | milliseconds from 0 to 600000
                    tidemarkFlushIntervalMillis=1001  | milliseconds from 0 to 1000
                    tidemarkRequestTimeoutMillis=3    | milliseconds from 100 to 600000
                    tidemarkAccount=brokers           | set exactly one of tidemarkSecretKeyFile and tidemarkSecretKey
                    tidemarkSecretKey=hunter2         | tidemarkSecretKey is set, but tidemarkAccount is not
                    tidemarkTlsKey=broker.key         | tidemarkTlsKey is set, but tidemarkTlsCertificate is not
                    tidemarkTlsCertificate=broker.crt | tidemarkTlsCertificate is set, but tidemarkTlsKey is not
                    tidemarkTlsTrust=missing.crt      | missing.crt: no such file
                    """)
    void explainsAnInvalidSettingWithoutTheSecret(String line, String message) throws IOException {
        assertThat(load(SERVERS, line).problem()).contains(message).doesNotContain("hunter2");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> load(SERVERS, line, "tidemarkStrict=true"))
                .withMessageContaining(message)
                .withMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "tidemarkServer, tidemarkServers",
        "tidmarkStrict, tidemarkStrict",
        "tidemark.servers, tidemarkServers",
        "TIDEMARKSTRICT, tidemarkStrict",
        "tidemarkSecretkeyFile, tidemarkSecretKeyFile",
        "tidemarkRequestTimeout, tidemarkRequestTimeoutMillis"
    })
    void warnsOfAMisspeltKeyAndSuggestsTheNearest(String written, String nearest) throws IOException {
        PluginSettings settings = load(SERVERS, written + "=x");

        assertThat(settings.warnings()).containsExactly(written + " is not a setting; did you mean " + nearest + "?");
        assertThat(settings.observes).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"tidmarkMode=observe", "tidemarkMod=full", "tidemark.mode=observe", "tidemarkObserve=true"})
    void aMisspeltModeObservesUnlessTheModeIsSetToo(String line) throws IOException {
        assertThat(load(SERVERS, line).observes).isTrue();
        assertThat(load(SERVERS, line).warnings())
                .singleElement()
                .asString()
                .contains("tidemarkMode? The plug-in only observes");
        assertThat(load(SERVERS, line, "tidemarkMode=full").observes).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "mode=observe, mode, tidemarkMode, true",
        "Mod=full, Mod, tidemarkMode, true",
        "observe=true, observe, tidemarkMode, true",
        "strict=true, strict, tidemarkStrict, false"
    })
    void aKeyWithoutThePrefixIsMisspeltOnlyInThePluginsOwnFile(
            String line, String name, String meant, boolean observes, @TempDir Path home) throws IOException {
        Path own = Files.write(home.resolve("own.conf"), List.of(SERVERS, line, "hunter2=="));
        PluginSettings settings =
                requireNonNull(PluginSettings.load(OwnFile.addTo(new Properties(), own), new Properties(), ""));

        assertThat(settings.warnings())
                .singleElement()
                .asString()
                .startsWith(name + " is not a setting; did you mean " + meant + "?");
        assertThat(settings.observes).isEqualTo(observes);
        assertThat(load(SERVERS, line).warnings()).isEmpty();
    }

    @Test
    void aWarningOmitsASecretThatLacksItsEqualsSign() throws IOException {
        assertThat(load(SERVERS, "tidemarkSecretKeyhunter2").warnings())
                .asString()
                .contains("tidemarkSecretKey...")
                .doesNotContain("hunter2");
    }

    @Test
    void turnsTlsOffOnlyIfAskedTo() throws IOException {
        assertThat(requireNonNull(load(SERVERS, "tidemarkTls=true").tls).hostNameVerification)
                .isTrue();
        assertThat(load(SERVERS, "tidemarkTls=false", "tidemarkTlsTrust=ca.crt").tls)
                .isNull();
    }

    @Test
    void readsASecretFileAsUtf8() throws IOException {
        Path file = Files.writeString(directory.resolve("secret"), "\uFEFFs\u00e9cret\r\n");
        String[] settings = {SERVERS, "tidemarkAccount=a", "tidemarkSecretKeyFile=" + file};
        assertThat(secretKey(load(settings))).isEqualTo("s\u00e9cret");

        Files.writeString(file, "\uFEFFsecret", UTF_16LE);
        assertThat(load(settings).problem()).contains(file.toString(), "saved as UTF-8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "a.secretKey=hunter2\na.*@*=ADMIN\n"})
    void rejectsASecretFileWithoutExactlyOneLine(String content) throws IOException {
        Path file = Files.writeString(directory.resolve("secret"), content);

        assertThat(load(SERVERS, "tidemarkAccount=a", "tidemarkSecretKeyFile=" + file)
                        .problem())
                .isEqualTo("tidemarkSecretKeyFile=" + file
                        + ": expected one line with the secret key of a and nothing else, saved as UTF-8");
    }

    @Test
    void readsBrokerConfWithAByteOrderMarkOrACommentInLatin1() throws IOException {
        String text = SERVERS + "\r\ntidemarkAccount : a\r\ntidemarkSecretKey = s\u00e9\\\r\n  cret\r\n";
        for (byte[] bytes : List.of(
                ("\uFEFF" + text).getBytes(UTF_8),
                ("# \u00d6l\n" + text.replace("\u00e9", "\\u00e9")).getBytes(ISO_8859_1))) {
            Properties conf = PluginSettings.read(Files.write(directory.resolve("broker.conf"), bytes));

            assertThat(conf.getProperty("tidemarkServers")).isEqualTo("n1:10911");
            assertThat(secretKey(requireNonNull(PluginSettings.load(conf, properties()))))
                    .isEqualTo("s\u00e9cret");
        }
    }

    @Test
    void rejectsABrokerConfThatRocketMqMisreads() throws IOException {
        Path file = Files.writeString(directory.resolve("broker.conf"), "\uFEFF" + SERVERS, UTF_16LE);

        assertThatIOException().isThrownBy(() -> PluginSettings.read(file)).withMessageContaining("save it as UTF-8");
    }

    @ParameterizedTest
    @CsvSource({
        "'', true",
        "5.6.0, true",
        "5.6, true",
        "true, true",
        "*, true",
        "5.6.1, false",
        "5.6.1 # rehearsed, false"
    })
    void aNewerReleaseOnlyObservesUntilItIsAllowedByName(String allowed, boolean observes) throws IOException {
        PluginSettings settings = requireNonNull(
                PluginSettings.load(properties(SERVERS, "tidemarkAllowRelease=" + allowed), properties(), "5.6.1"));

        assertThat(settings.observes).isEqualTo(observes);
        assertThat(settings.isForcedToObserve).isEqualTo(observes);
        assertThat(settings.releaseProblem().contains("RocketMQ 5.6.1")).isEqualTo(observes);
    }

    @Test
    void aReleaseMayBeAllowedBeforeTheUpgrade() throws IOException {
        PluginSettings settings = load(SERVERS, "tidemarkAllowRelease=5.6.0");

        assertThat(settings.observes).isFalse();
        assertThat(settings.releaseProblem()).isEmpty();
    }

    @Test
    void aStrictBrokerDoesNotStartOnANewerReleaseUnlessItAsksToObserve() throws IOException {
        Properties strict = properties(SERVERS, "tidemarkStrict=true");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> PluginSettings.load(strict, properties(), "5.6.0"))
                .withMessageContaining("tidemarkAllowRelease=5.6.0");
        assertThat(requireNonNull(PluginSettings.load(strict, properties("tidemark.mode=observe"), "5.6.0"))
                        .isForcedToObserve)
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void everySettingIsDocumented(PluginSetting setting) {
        assertThat(Path.of("../docs/reference/broker-settings.md"))
                .content(UTF_8)
                .contains("| `" + setting.key + "` |");
    }

    private static String secretKey(PluginSettings settings) throws IOException {
        return requireNonNull(settings.account).readSecretKey();
    }

    private static PluginSettings load(String... lines) throws IOException {
        return requireNonNull(PluginSettings.load(properties(lines), properties()));
    }

    private static Properties properties(String... lines) throws IOException {
        Properties properties = new Properties();
        properties.load(new StringReader(String.join("\n", lines)));
        return properties;
    }
}
