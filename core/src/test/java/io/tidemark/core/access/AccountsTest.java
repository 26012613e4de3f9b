package io.tidemark.core.access;

import static io.tidemark.core.access.Permission.ADMIN;
import static io.tidemark.core.access.Permission.COMMIT;
import static io.tidemark.core.access.Permission.GET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.RequestSigner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountsTest {

    private static final String SECRET = "q7/Gc2Rk0aXwN1pV";

    @TempDir
    Path directory;

    @Test
    void entryMatchesANameAPrefixOrEverything() throws Exception {
        Account account = account("*@billing=COMMIT", "orders*@audit=GET");

        assertThat(account.may(COMMIT, "orders", "billing")).isTrue();
        assertThat(account.may(GET, "orders", "billing")).isTrue();
        assertThat(account.may(ADMIN, "orders", "billing")).isFalse();
        assertThat(account.may(COMMIT, "orders", "billing2")).isFalse();
        assertThat(account.may(GET, "orders-eu", "audit")).isTrue();
        assertThat(account.may(GET, "refunds", "audit")).isFalse();
    }

    @Test
    void requestForAllTopicsOrGroupsNeedsAWildcardEntry() throws Exception {
        Account account = account("*@billing=ADMIN", "orders@*=GET");

        assertThat(account.may(ADMIN, "", "billing")).isTrue();
        assertThat(account.may(GET, "orders", "")).isTrue();
        assertThat(account.may(ADMIN, "orders", "")).isFalse();
        assertThat(account.may(GET, "", "")).isFalse();
        assertThat(account("*@*=ADMIN").may(ADMIN, "", "")).isTrue();
    }

    @Test
    void denyAlsoBlocksWiderRequestsThatOverlapIt() throws Exception {
        Account account = account("*@*=ADMIN", "*@pay*=DENY");

        assertThat(account.may(GET, "orders", "payroll")).isFalse();
        assertThat(account.may(ADMIN, "orders", "billing")).isTrue();
        assertThat(account.may(GET, "orders", "")).isFalse();
        assertThat(account.may(GET, "", "")).isFalse();
        assertThat(account.may(ADMIN, "", "billing")).isTrue();
    }

    @Test
    void aBrokersEntryMatchesNamesAndPrefixesAndGrantsNothingElse() throws Exception {
        Account account = account("brokers=broker.a , eu-*");

        assertThat(List.of("broker.a", "eu-", "eu-7")).allMatch(account::mayActAs);
        assertThat(List.of("broker.ab", "eu", "us-eu-7", "")).noneMatch(account::mayActAs);
        assertThat(account.may(GET, "orders", "billing")).isFalse();
        assertThat(account("brokers=*").mayActAs("any")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''      | name 1: it is empty",
                "a,,b    | name 2: it is empty",
                "a,      | name 2: it is empty",
                "a;b     | name 1: broker has character U+003B at 1",
                "a b     | name 1: broker has character U+0020 at 1",
                "a,*-eu  | name 2: broker has character U+002A at 0"
            })
    void anInvalidBrokerNameIsReportedWithItsPlace(String names, String fault) {
        AccountsException rejected = catchThrowableOfType(AccountsException.class, () -> account("brokers=" + names));

        assertThat(rejected.problems())
                .singleElement()
                .asString()
                .contains(".brokers, expected broker names separated by ','", fault);
    }

    /** RocketMQ's consumers read their group's retry topic beside every other one. */
    @Test
    void topicPermissionCoversTheGroupsRetryAndDeadLetterTopics() throws Exception {
        Account account = account("orders@billing=COMMIT");

        assertThat(account.may(COMMIT, "%RETRY%billing", "billing")).isTrue();
        assertThat(account.may(COMMIT, "%DLQ%billing", "billing")).isTrue();
        assertThat(account.may(GET, "%RETRY%audit", "billing")).isFalse();
        assertThat(account.may(GET, "%RETRY%audit", "audit")).isFalse();
    }

    @Test
    void anAccountSignsWithEitherSecretWhileItChanges() throws Exception {
        Accounts accounts =
                read("a.secretKey=" + SECRET + "\na.previousSecretKey=" + SECRET + "old\nb.secretKey=" + SECRET);

        assertThat(accounts.hasSigned("a", signed(SECRET))).isTrue();
        assertThat(accounts.hasSigned("a", signed(SECRET + "old"))).isTrue();
        assertThat(accounts.hasSigned("b", signed(SECRET + "old"))).isFalse();
        assertThat(accounts.hasSigned("c", signed(SECRET))).isFalse();
        assertThat(accounts.hasSigned("", signed("nobody knows it"))).isFalse();
    }

    @Test
    void accountHasItsConfiguredLimits() throws Exception {
        Account account = account("positionsMax=20000", "connectionsMax=0");

        assertThat(account.limit(AccountLimit.POSITIONS)).hasValue(20_000);
        assertThat(account.limit(AccountLimit.CONNECTIONS)).hasValue(0);
        assertThat(account.limit(AccountLimit.COMMITS)).isEmpty();
    }

    @Test
    void readsAFileWithAByteOrderMark() throws Exception {
        String text = "\ufeff# consumers\r\na.secretKey=" + SECRET + "\r\n";
        Accounts accounts = Accounts.read(Files.writeString(directory.resolve("accounts.conf"), text));

        assertThat(accounts.hasSigned("a", signed(SECRET))).isTrue();
        assertThat(accounts.warnings()).isEmpty();
    }

    @Test
    void acceptsQuotedSecretsInBothSpellingsAndWarns() throws Exception {
        String current = '"' + SECRET + '"';
        String previous = "'" + SECRET + "old'";
        Accounts accounts = read("a.secretKey=" + current + "\na.previousSecretKey=" + previous + "\na.*@*=\"GET\"");

        assertThat(List.of(current, SECRET, previous, SECRET + "old"))
                .allMatch(secret -> accounts.hasSigned("a", signed(secret)));
        assertThat(accounts.hasSigned("a", signed('"' + SECRET))).isFalse();
        assertThat(accounts.find("a").orElseThrow().may(GET, "orders", "billing"))
                .isTrue();
        assertThat(accounts.warnings()).hasSize(3).noneMatch(warning -> warning.contains(SECRET));
        assertThat(accounts.warnings().get(0)).contains(":1: a.secretKey is in quotes");
    }

    @Test
    void grantsATopicWhoseNameHasADot() throws Exception {
        Accounts accounts = read("a.log.eu@g=GET\na.b.t@g=GET\na.secretKey=" + SECRET + "\na.b.secretKey=" + SECRET);

        assertThat(accounts.find("a").orElseThrow().may(GET, "log.eu", "g")).isTrue();
        assertThat(accounts.find("a").orElseThrow().may(GET, "b.t", "g")).isFalse();
        assertThat(accounts.find("a.b").orElseThrow().may(GET, "t", "g")).isTrue();
        assertThat(accounts.warnings()).singleElement().asString().contains("account a and topic log.eu");
    }

    @Test
    void keepsTheQuotesOfASecretThatIsTooShortWithoutThem() throws Exception {
        Accounts accounts = read("a.secretKey=\"fourteen-chars\"");

        assertThat(accounts.hasSigned("a", signed("\"fourteen-chars\""))).isTrue();
        assertThat(accounts.hasSigned("a", signed("fourteen-chars"))).isFalse();
        assertThat(accounts.warnings()).singleElement().asString().contains("part of the secret");
    }

    @Test
    void ignoresACommentAfterAValue() throws Exception {
        Accounts accounts = read("a.secretKey=#" + SECRET + "#b # rotated\na.*@*=GET\t#monitor");

        assertThat(accounts.hasSigned("a", signed("#" + SECRET + "#b"))).isTrue();
    }

    @Test
    void namesNulBytesAsTheCause() {
        assertThat(rejected("\0".repeat(64))).hasMessageContaining("NUL bytes");
    }

    private static RemotingCommand signed(String secret) {
        return new RequestSigner(secret)
                .sign(RemotingCommand.request(RequestCode.NODE_STATUS, 1, ExtFields.EMPTY), "a");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a.secretKey=short | 2: a.secretKey, expected 16 or more",
                "a.secretKey=sixteen letters and a blank | 2: a.secretKey, expected 16 or more",
                "good.*@*=COMIT | 2: good.*@*, expected one of [DENY, GET, COMMIT, ADMIN]",
                "good.*@*=get | 2: good.*@*, expected one of",
                "a.*@*=GET | 2: a.secretKey is missing",
                "a.secretkey=q7/Gc2Rk0aXwN1pV | 2: expected ACCOUNT.secretKey=SECRET",
                "good.connectionMax=1 | 2: expected ACCOUNT.secretKey=SECRET, ACCOUNT.previousSecretKey=SECRET,"
                        + " ACCOUNT.TOPIC@GROUP=PERMISSION, ACCOUNT.brokers=NAME,NAME,"
                        + " ACCOUNT.connectionsMax=NUMBER,"
                        + " ACCOUNT.commitsPerSecondMax=NUMBER or ACCOUNT.positionsMax=NUMBER",
                "a.secretKey: q7/Gc2Rk0aXwN1pV= | 2: expected ACCOUNT.secretKey=SECRET",
                "q7/Gc2Rk0aXwN1pV | 2: expected ACCOUNT.secretKey=SECRET",
                "a b.secretKey=q7/Gc2Rk0aXwN1pV | 2: expected ACCOUNT.secretKey=SECRET",
                "good.secretKey=q7/Gc2Rk0aXwN1pV | 2: duplicate key, first set at line 1",
                "a.or.ders@billing=GET | 2: a.or.secretKey is missing",
                "good.a*b@billing=GET | 2: expected TOPIC@GROUP",
                "good.orders@=GET | 2: expected TOPIC@GROUP",
                "good.orders@a@b=GET | 2: expected TOPIC@GROUP",
                "anonymous.secretKey=q7/Gc2Rk0aXwN1pV | 2: anonymous is the account for unsigned requests",
                "anonymous.connectionsMax=1 | 2: anonymous is the account for unsigned requests",
                "good.connectionsMax=-1 | 2: good.connectionsMax, expected a number",
                "good.commitsPerSecondMax=12345678 | 2: good.commitsPerSecondMax, expected a number",
                "good.positionsMax=20,000 | 2: good.positionsMax, expected a number"
            })
    void errorNamesItsLineAndHidesTheSecret(String line, String problem) {
        AccountsException wrong = rejected("good.secretKey=" + SECRET + '\n' + line);

        assertThat(wrong.problems())
                .singleElement()
                .asString()
                .startsWith(directory.resolve("accounts.conf") + ":" + problem);
        assertThat(wrong.getMessage()).doesNotContain("q7", "short", "sixteen");
    }

    @Test
    void allProblemsAreReportedInFileOrder() {
        assertThat(rejected("# accounts\n\na.*@*=GET\nb.secretKey=short\nb.*@*=ALL")
                        .problems())
                .satisfiesExactly(
                        first -> assertThat(first).contains(":3: "),
                        second -> assertThat(second).contains(":4: "),
                        third -> assertThat(third).contains(":5: "));
    }

    @Test
    void fileWithoutAccountsIsRejected() {
        assertThat(rejected("").problems()).singleElement().asString().contains("the file defines no account");
        assertThat(rejected("# a.secretKey=" + SECRET).problems()).hasSize(1);
        assertThat(catchThrowableOfType(AccountsException.class, () -> Accounts.read(directory.resolve("none"))))
                .hasMessageEndingWith("none: no such file");
    }

    private Account account(String... grants) throws Exception {
        StringBuilder file = new StringBuilder("a.secretKey=" + SECRET + '\n');
        for (String grant : grants) {
            file.append("a.").append(grant).append('\n');
        }
        return read(file.toString()).find("a").orElseThrow();
    }

    private AccountsException rejected(String text) {
        return catchThrowableOfType(AccountsException.class, () -> read(text));
    }

    private Accounts read(String text) throws IOException, AccountsException {
        return Accounts.read(Files.writeString(directory.resolve("accounts.conf"), text));
    }
}
