package io.tidemark.core.tls;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files that openssl writes, good ones and others. */
class PemFileTest {

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"rsa:2048, RSA", "ec -pkeyopt ec_paramgen_curve:P-256, EC", "ed25519, EdDSA"})
    void keysOfEachKindAreReadWithTheirCertificates(String kind, String algorithm) throws Exception {
        certify("node", kind);

        Identity identity = new IdentityFiles(file("node.crt"), file("node.key"), "").read();

        assertThat(identity.key().getAlgorithm()).isEqualTo(algorithm);
        assertThat(identity).hasToString("CN=node");
    }

    @Test
    void oneFileMayHoldTheChainAndTheKey() throws Exception {
        certify("authority", "ed25519");
        certify("node", "ed25519");
        Path both = Files.writeString(
                file("both.pem"),
                "a comment\n"
                        + Files.readString(file("node.key"))
                        + Files.readString(file("node.crt"))
                        + Files.readString(file("authority.crt")));

        assertThat(new IdentityFiles(both, both, "").read().chain()).hasSize(2);
    }

    /** RocketMQ's guide encrypts keys with -v1. */
    @ParameterizedTest
    @CsvSource({"-v2 aes256", "-v1 PBE-SHA1-3DES"})
    void anEncryptedKeyNeedsItsPassword(String cipher) throws Exception {
        certify("node", "rsa:2048");
        openssl("pkcs8 -topk8 -in node.key -passout pass:sesame -out encrypted.key " + cipher);
        PemFile encrypted = PemFile.read(file("encrypted.key"));

        assertThat(encrypted.privateKey("sesame"))
                .isEqualTo(PemFile.read(file("node.key")).privateKey(""));
        assertThatThrownBy(() -> encrypted.privateKey(""))
                .hasMessage(file("encrypted.key") + ": the private key is encrypted, but no password was given");
        assertThatThrownBy(() -> encrypted.privateKey("other"))
                .hasMessageEndingWith("wrong password for the private key");
    }

    @Test
    void aKeyInAnOldFormatIsRejectedWithTheCommandThatConvertsIt() throws Exception {
        certify("node", "rsa:2048");
        openssl("rsa -traditional -in node.key -out old.key");

        assertThatThrownBy(() -> PemFile.read(file("old.key")).privateKey(""))
                .isInstanceOf(PemException.class)
                .hasMessageContaining("RSA PRIVATE KEY")
                .hasMessageContaining("openssl pkcs8 -topk8 -in " + file("old.key"));
    }

    @Test
    void aKeyOfAnotherCertificateIsRejected() throws Exception {
        certify("node", "ed25519");
        certify("other", "ed25519");

        assertThatThrownBy(() -> new IdentityFiles(file("node.crt"), file("other.key"), "").read())
                .hasMessage(file("other.key") + ": the private key does not match the first certificate in "
                        + file("node.crt"));
    }

    @Test
    void aCertificateIsForTheHostsThatItNames() throws Exception {
        openssl("req -x509 -noenc -newkey ed25519 -keyout node.key -out node.crt -subj /CN=elsewhere.example"
                + " -addext subjectAltName=DNS:tm1.example.com,DNS:*.example.org,IP:10.0.0.1,IP:::1");

        Identity identity = new IdentityFiles(file("node.crt"), file("node.key"), "").read();

        assertThat(List.of("TM1.example.com", "a.example.org", "10.0.0.1", "::1", "[0:0::1]"))
                .allMatch(identity::isFor);
        assertThat(List.of("tm2.example.com", "a.b.example.org", "example.org", "10.0.0.2", "::2", "elsewhere.example"))
                .noneMatch(identity::isFor);
    }

    @Test
    void warnsTwoWeeksBeforeACertificateExpires() throws Exception {
        certify("node", "ed25519");
        Identity identity = new IdentityFiles(file("node.crt"), file("node.key"), "").read();
        Instant end = identity.validUntil();

        assertThat(identity.expiry(end.minus(Duration.ofDays(15)))).isEmpty();
        assertThat(identity.expiry(end.minus(Duration.ofDays(13))))
                .contains("the certificate of CN=node expires on " + end
                        + ", renew it (in a site, with bin/site --renew)");
        assertThat(identity.expiry(end))
                .contains("the certificate of CN=node expired on " + end
                        + ", renew it (in a site, with bin/site --renew)");
    }

    @ParameterizedTest
    @CsvSource({"MIIB, truncated DER", "MIIBM, truncated Base64"})
    void aCorruptBlockIsNamed(String text, String corruption) throws Exception {
        certify("node", "ed25519");
        Files.writeString(file("torn.crt"), Files.readString(file("node.crt")) + block("CERTIFICATE", text));
        Files.writeString(file("torn.key"), block("PRIVATE KEY", text));

        assertThatThrownBy(() -> PemFile.read(file("torn.crt")).certificates())
                .as(corruption)
                .hasMessageEndingWith("certificate number 2 is corrupt");
        assertThatThrownBy(() -> PemFile.read(file("torn.key")).privateKey(""))
                .as(corruption)
                .hasMessageContaining("the private key is corrupt");
    }

    @Test
    void aMissingBlockOrFileIsReported() throws Exception {
        certify("node", "ed25519");

        assertThatThrownBy(() -> PemFile.read(file("node.key")).certificates())
                .hasMessageContaining("no -----BEGIN CERTIFICATE-----");
        assertThatThrownBy(() -> PemFile.read(file("node.crt")).privateKey(""))
                .hasMessageContaining("no -----BEGIN PRIVATE KEY-----");
        assertThatThrownBy(() -> PemFile.read(file("none"))).hasMessage(file("none") + ": no such file");
    }

    @Test
    void aFileWithoutAnEndIsRejected() {
        assertThatThrownBy(() -> PemFile.read(Path.of("/dev/zero")))
                .hasMessage("/dev/zero: the file is larger than 4 MiB; correct the path");
    }

    private static String block(String label, String text) {
        return "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n";
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    /** Makes NAME.crt, signed by itself, and NAME.key. */
    private void certify(String name, String kind) throws Exception {
        openssl("req -x509 -noenc -subj /CN=" + name + " -newkey " + kind + " -keyout " + name + ".key -out " + name
                + ".crt");
    }

    private void openssl(String arguments) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(("openssl " + arguments).split(" "))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }
}
