package io.tidemark.broker.installer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BrokerConfTest {
    private static final String MARK = "\357\273\277";
    private static final String TOP = "# Tidemark\ntidemarkMode=full\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "a=b",
                "a=b\\",
                "a=b\r\nc : d\r\n",
                "a b\rc\td\r",
                "# \326\367\377\na=\205\240\n",
                MARK + "brokerClusterName=c\n",
                "a=b,\\\n  tidemarkMode=observe\n",
                "a=b,\\\r\n# Tidemark\r\n",
                "# Tidemark\n# tidemarkMode=observe\n"
            })
    void usersBytesStayAndUndoRestoresThem(String text) throws Refusal {
        BrokerConf installed = install(text);

        assertThat(installed.raw()).isEqualTo(TOP + text);
        assertThat(install(installed.raw()).raw()).isEqualTo(TOP + text);
        assertThat(installed.withoutPlugin().raw()).isEqualTo(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tidemarkMode observe\n",
                " \ttidemarkMode:observe\r",
                "tidemarkMode\n",
                "tidemarkMode=a\ntidemarkMode=b\r\n",
                "tide\\\n  markMode=ob\\\r\n#serve\n",
                "tidemark\\u004dode=observe\n",
                "tidemarkMode=C:\\users\\\\\n",
                "\302\240tidemarkMode=observe\n",
                MARK + "tidemarkMode=observe\n",
                MARK + "# Tidemark\r\ntidemarkMode=observe\r\n",
                "tidemarkSecretKey=secret\n"
            })
    void ownedEntryIsReplacedInEveryForm(String entry) throws Refusal {
        assertThat(install(entry + "#\\\na=b").raw()).isEqualTo(TOP + "#\\\na=b");
        assertThat(install("#\\\n" + entry).raw()).isEqualTo(TOP + "#\\\n");
    }

    @Test
    void rocketMqReadsEveryValueBack() throws IOException, Refusal {
        String path = "/opt/\u6d88 \\u #:=\n/secret";

        BrokerConf installed = conf("").with(Map.of("tidemarkSecretKeyFile", path), "tidemarkSecretKey");

        assertThat(asRocketMq(installed.raw())).containsEntry("tidemarkSecretKeyFile", path);
    }

    @Test
    void editOfARandomFileChangesOnlyItsSetting() throws IOException, Refusal {
        List<String> parts =
                List.of("tidemarkMode", "a", "=", ":", " ", "\f", "\\", "\\", "\n", "\n", "\r", "#", "!", "\351");
        Random random = new Random(1);
        for (int round = 0; round < 5_000; round++) {
            StringBuilder text = new StringBuilder();
            random.ints(12, 0, parts.size()).forEach(index -> text.append(parts.get(index)));
            // Java's releases disagree about a line that has only a backslash.
            if (Lines.of(text.toString()).stream()
                    .noneMatch(line -> line.strip().equals("\\"))) {
                Properties expected = asRocketMq(text.toString());
                expected.setProperty("tidemarkMode", "full");

                Properties edited = asRocketMq(install(text.toString()).raw());

                // The plug-in ignores blanks around its keys, so such an entry goes too.
                expected.keySet().removeIf(key -> key.toString().matches("\\s+tidemarkMode\\s*|tidemarkMode\\s+"));
                assertThat(edited).as(text.toString()).isEqualTo(expected);
            }
        }
    }

    private static BrokerConf install(String text) throws Refusal {
        return conf(text).with(Map.of("tidemarkMode", "full"), "tidemarkSecretKey");
    }

    private static BrokerConf conf(String text) {
        return new BrokerConf(Path.of("broker.conf"), text);
    }

    private static Properties asRocketMq(String raw) throws IOException {
        Properties properties = new Properties();
        properties.load(new ByteArrayInputStream(raw.getBytes(ISO_8859_1)));
        return properties;
    }
}
