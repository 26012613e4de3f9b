package io.tidemark.server.access;

import static io.tidemark.core.access.Permission.COMMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.RequestSigner;
import io.tidemark.raft.start.Troubles;
import io.tidemark.server.remoting.CapturedLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AccessControlTest {

    private static final String SECRET = "q7/Gc2Rk0aXwN1pV";
    private static final String BILLING = "billing.secretKey=" + SECRET + "\nbilling.*@billing=COMMIT\n";
    private static final Caller SOMEBODY = new Caller(Caller.ANONYMOUS, "10.0.0.7", "");

    @TempDir
    Path directory;

    final Troubles troubles = new Troubles();
    Path file;
    AccessControl access;

    @BeforeEach
    void read() throws Exception {
        file = directory.resolve("accounts.conf");
        write(BILLING, "rw-------");
        access = AccessControl.by(file, troubles);
    }

    @Test
    void signedRequestGetsItsAccountsPermissions() throws Exception {
        Caller caller = access.identify(signed("billing", SECRET), SOMEBODY);

        assertThat(caller).isEqualTo(new Caller("billing", "10.0.0.7", ""));
        access.require(caller, () -> List.of(new Need(COMMIT, "orders", "billing")));
        assertThatThrownBy(() -> access.require(
                        caller, () -> List.of(new Need(COMMIT, "orders", "billing"), new Need(COMMIT, "", "pay"))))
                .isInstanceOf(UnauthorizedException.class)
                .hasMessage("account=billing lacks the permission COMMIT for *@pay");
        assertThat(troubles.lines()).isEmpty();
    }

    @Test
    void badSignatureIsRejectedWithoutRevealingWhetherTheAccountExists() {
        assertThatThrownBy(() ->
                        access.identify(RemotingCommand.request(RequestCode.NODE_STATUS, 1, ExtFields.EMPTY), SOMEBODY))
                .hasMessageStartingWith("the request is not signed");
        assertThatThrownBy(() -> access.identify(signed("billing", "another one"), SOMEBODY))
                .hasMessageStartingWith("AccessKey=billing: unknown account or wrong secret key");
        assertThatThrownBy(() -> access.identify(signed("nobody", SECRET), SOMEBODY))
                .hasMessageStartingWith("AccessKey=nobody: unknown account or wrong secret key");
    }

    @Test
    void unsignedRequestGetsTheAnonymousPermissions() throws Exception {
        replace(BILLING + "anonymous.*@open=COMMIT");
        access.refresh();
        RemotingCommand request = RemotingCommand.request(RequestCode.NODE_STATUS, 1, ExtFields.EMPTY);

        Caller caller = access.identify(request, SOMEBODY);
        assertThat(caller).isEqualTo(SOMEBODY);
        access.require(caller, () -> List.of(new Need(COMMIT, "orders", "open")));
        assertThatThrownBy(() -> access.require(caller, () -> List.of(new Need(COMMIT, "orders", "billing"))))
                .hasMessage("account=anonymous lacks the permission COMMIT for orders@billing");
        assertThatThrownBy(() -> access.identify(signed("billing", "another one"), SOMEBODY))
                .isInstanceOf(UnauthorizedException.class);
    }

    @Test
    void anEmptyAccessKeyIsAnonymous() throws Exception {
        assertThatThrownBy(() -> access.identify(signed("", SECRET), SOMEBODY))
                .hasMessageStartingWith("the request is not signed");

        replace(BILLING + "anonymous.*@open=COMMIT");
        access.refresh();

        assertThat(access.identify(signed("", SECRET), SOMEBODY)).isEqualTo(SOMEBODY);
    }

    @Test
    void rejectionMentionsAMatchingDenyEntry() throws Exception {
        replace(BILLING + "billing.*@*=GET\nbilling.*@payroll=DENY");
        access.refresh();

        assertThatThrownBy(() -> access.require(SOMEBODY.as("billing"), () -> List.of(new Need(COMMIT, "", ""))))
                .hasMessage("account=billing lacks the permission COMMIT for *@*;"
                        + " a DENY entry forbids all or part of it");
        assertThatThrownBy(() -> access.require(SOMEBODY.as("billing"), () -> List.of(new Need(COMMIT, "", "audit"))))
                .hasMessage("account=billing lacks the permission COMMIT for *@audit");
    }

    @Test
    void changedFileIsReloadedAndABrokenOneIgnored() throws Exception {
        replace("audit.secretKey=" + SECRET);
        access.refresh();
        assertThat(access.identify(signed("audit", SECRET), SOMEBODY).account()).isEqualTo("audit");
        assertThatThrownBy(() -> access.identify(signed("billing", SECRET), SOMEBODY))
                .isInstanceOf(UnauthorizedException.class);

        try (CapturedLog log = new CapturedLog(WatchedAccounts.class)) {
            replace("audit.secretKey=" + SECRET + "\naudit.*@*=GTE");
            access.refresh();
            access.refresh();

            String problem = "keeping the previously loaded accounts: " + file
                    + ":2: audit.*@*, expected one of [DENY, GET, COMMIT, ADMIN]";
            assertThat(log.lines()).containsExactly(problem);
            assertThat(troubles.lines()).containsExactly(problem);
        }
        assertThat(access.identify(signed("audit", SECRET), SOMEBODY).account()).isEqualTo("audit");

        replace(BILLING);
        access.refresh();
        assertThat(troubles.lines()).isEmpty();
        assertThat(access.identify(signed("billing", SECRET), SOMEBODY).account())
                .isEqualTo("billing");
    }

    @Test
    void worldReadableFileRaisesAWarning() throws Exception {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        access.refresh();
        assertThat(troubles.lines()).singleElement().asString().contains("IS WORLD-READABLE", "chmod 600");

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
        access.refresh();
        assertThat(troubles.lines()).isEmpty();
    }

    @Test
    void everythingIsAllowedWithoutAnAccountsFile() throws Exception {
        AccessControl open = AccessControl.open();
        Caller caller = open.identify(signed("billing", "whatever it is"), SOMEBODY);

        assertThat(caller).isEqualTo(SOMEBODY);
        open.require(caller, () -> {
            throw new AssertionError("nobody has to know");
        });
        assertThat(open.servesUnauthenticated()).isTrue();
        assertThat(access.servesUnauthenticated()).isFalse();
    }

    private static RemotingCommand signed(String account, String secret) {
        return new RequestSigner(secret)
                .sign(RemotingCommand.request(RequestCode.NODE_STATUS, 1, ExtFields.EMPTY), account);
    }

    private void write(String text, String mode) throws IOException {
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
    }

    /** Another file in its place, as docs/operating/accounts.md has it: it never looks the same. */
    private void replace(String text) throws IOException {
        Path next = Files.writeString(directory.resolve("next"), text);
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-------"));
        Files.move(next, file, StandardCopyOption.REPLACE_EXISTING);
    }
}
