package io.tidemark.server.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.tidemark.server.settings.SettingsFile.Entry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code tidemark.conf} as editors save it and as people type it. */
class SettingsFileTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"UTF-8, \ufeff# node", "GBK, # 节点"})
    void readsCommonEncodings(String encoding, String comment) throws Exception {
        SettingsFile file = read(comment + "\r\nnodeId=n1\r\n", encoding);

        assertThat(file.entries()).extracting(Entry::key, Entry::value).containsExactly(tuple("nodeId", "n1"));
        assertThat(file.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "nodeId=\"n1\" | n1 | which are ignored",
                "storePathRootDir='/srv/n1' | /srv/n1 | which are ignored",
                "tls.server.keyPassword=\"hunter2\" | \"hunter2\" | part of the password",
                "tls.server.keyPassword=hunter2 # new | hunter2 # new | does not start a comment",
                "logPath=/disk #2/log | /disk #2/log | does not start a comment",
                "logPath='/a # b' # the 'fast' one | /a # b | which are ignored"
            })
    void warnsAboutQuotesAndCommentsInValues(String line, String value, String warning) throws Exception {
        SettingsFile file = read(line, "UTF-8");

        assertThat(file.entries()).extracting(Entry::value).containsExactly(value);
        assertThat(file.warnings())
                .singleElement()
                .asString()
                .contains(":1: ", warning)
                .doesNotContain("hunter2");
    }

    @Test
    void keepsQuotesThatArePartOfAnExistingDirectory() throws Exception {
        // A value that starts with a quote is a relative path, so the directory must be in the working directory.
        Path quoted = Files.createDirectory(Path.of("'" + directory.getFileName() + "'"));
        try {
            SettingsFile file = read("storePathRootDir=" + quoted, "UTF-8");

            assertThat(file.entries()).extracting(Entry::value).containsExactly(quoted.toString());
            assertThat(file.warnings()).singleElement().asString().contains("part of the path");
        } finally {
            Files.delete(quoted);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nodeId=n1 # checked | n1", "listenPort=1\t#checked # twice | 1", "accountsPath= # none | ''",
                "logPath=/log # fast disk | /log", "logPath=/log#2 | /log#2", "tls.raft.keyPassword=#a#b | #a#b"
            })
    void ignoresACommentAfterAValue(String line, String value) throws Exception {
        SettingsFile file = read(line, "UTF-8");

        assertThat(file.entries()).extracting(Entry::value).containsExactly(value);
        assertThat(file.warnings()).isEmpty();
    }

    @Test
    void keepsAHashThatIsPartOfAnExistingDirectory() throws Exception {
        Path disk = Files.createDirectory(directory.resolve("disk # 2"));

        assertThat(read("storePathRootDir=" + disk + "\nlogPath=" + disk + "/new/log # fast", "UTF-8")
                        .entries())
                .extracting(Entry::value)
                .containsExactly(disk.toString(), disk + "/new/log");
    }

    @Test
    void readsBooleansAndWordsInAnyCase() {
        Keys keys = new Keys();

        assertThat(keys.waitWhenEmpty.kind().value("FALSE")).isFalse();
        assertThat(keys.sync.kind().value("True")).isTrue();
        assertThat(keys.tlsServerMode.kind().value("Enforcing")).isEqualTo(TlsMode.ENFORCING);
    }

    @Test
    void rejectsUtf16WithTheRemedy() {
        assertThatThrownBy(() -> read("nodeId=n1", "UTF-16"))
                .isInstanceOf(SettingsException.class)
                .hasMessageContainingAll("tidemark.conf", "UTF-16", "save it as UTF-8");
    }

    @Test
    void numbersContinuedLinesByTheirFirst() throws Exception {
        assertThat(read("a=b,\\\r\n  #c\r# d \\\n\ne=f\\\\\ng=h\\", "UTF-8").entries())
                .extracting(Entry::key, Entry::value, Entry::line)
                .containsExactly(tuple("a", "b,#c", 1), tuple("e", "f\\", 5), tuple("g", "h", 6));
    }

    @Test
    void rejectsAFileOfNulBytes() {
        assertThatThrownBy(() -> read("\0".repeat(64), "UTF-8"))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("NUL bytes");
    }

    private SettingsFile read(String text, String encoding) throws IOException, SettingsException {
        return SettingsFile.read(Files.write(directory.resolve("tidemark.conf"), text.getBytes(encoding)));
    }
}
