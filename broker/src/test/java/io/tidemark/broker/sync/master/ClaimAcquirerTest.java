package io.tidemark.broker.sync.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.RulesFixture;
import io.tidemark.broker.sync.port.Role;
import io.tidemark.broker.wire.MasterClaim;
import io.tidemark.broker.wire.Tidemark;
import io.tidemark.broker.wire.Write;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimAcquirerTest extends RulesFixture {
    private final Tidemark connection = tidemark.connect();

    private MasterClaim attempt(ClaimAcquirer claimant) throws IOException {
        return claimant.claim(connection, connection.describeClaim());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            acting | idle | watched | seems silent | takes
            false  | 1499 | 1500    | false        | false
            false  | 1500 | 1500    | true         | false
            false  | 2500 | 1499    | true         | false
            false  | 2500 | 1500    | true         | true
            true   | 0    | 0       | true         | false
            true   | 2500 | 0       | true         | true
            """)
    void takesAnothersClaimOnlyAfterItsSilence(
            boolean acting, long idleMillis, long watchedMillis, boolean silent, boolean takes) throws IOException {
        connection.claim(0, 0, "other:10911", 1, false);
        tidemark.idleMillis = idleMillis;
        ClaimAcquirer claimant =
                new ClaimAcquirer(context.store, context.environment, acting ? Role.ACTING_MASTER : Role.master(0));
        assertThat(claimant.seemsSilent(attempt(claimant))).isEqualTo(silent);
        assertThat(claimant.awaitsSilentHolder()).isEqualTo(!acting);

        pass(watchedMillis);

        assertThat(claimant.holds(attempt(claimant))).isEqualTo(takes);
    }

    @ParameterizedTest
    @CsvSource({"14999, true", "15000, false"})
    void aHolderThatWritesForLongKeepsItsClaimForGood(long writesAfterMillis, boolean takes) throws IOException {
        connection.claim(0, 0, "other:10911", 1, false);
        tidemark.idleMillis = 60_000;
        ClaimAcquirer claimant = new ClaimAcquirer(context.store, context.environment, Role.master(0));
        long token = attempt(claimant).token;
        pass(writesAfterMillis);
        connection.write(new Write(token, 1, 0, 0, 0, 0, "", List.of(), false));
        attempt(claimant);
        assertThat(claimant.awaitsSilentHolder()).isFalse();

        pass(60_000);

        assertThat(claimant.holds(attempt(claimant))).isEqualTo(takes);
    }
}
