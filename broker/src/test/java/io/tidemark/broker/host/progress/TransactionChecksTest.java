package io.tidemark.broker.host.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.sync.FakeBroker;
import io.tidemark.broker.sync.port.Cursor;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TransactionChecksTest {
    private static final String HALF = "RMQ_SYS_TRANS_HALF_TOPIC@CID_RMQ_SYS_TRANS";
    private static final String OP = "RMQ_SYS_TRANS_OP_HALF_TOPIC@CID_RMQ_SYS_TRANS";

    private final FakeBroker broker = new FakeBroker();
    private final TransactionChecks checks = new TransactionChecks(broker, broker);

    @Test
    void bothOffsetsAreTakenOrNeither() {
        assertThat(checks.resumeAt(new Cursor(50, 40), 50)).isEqualTo(new Cursor(50, 40));
        assertThat(checks.resumeAt(new Cursor(51, 40), 50)).isEqualTo(Cursor.START);
        assertThat(checks.resumeAt(new Cursor(40, 51), 50)).isEqualTo(Cursor.START);
    }

    @Test
    void noOffsetMovesBack() {
        checks.advance(new Cursor(50, 40));
        checks.advance(new Cursor(30, 20));

        assertThat(broker.rows()).isEqualTo(Map.of(HALF, Map.of(0, 50L), OP, Map.of(0, 40L)));
        assertThat(checks.cursor()).isEqualTo(new Cursor(50, 40));
    }

    @Test
    void anAbsentOffsetStaysAbsent() {
        checks.advance(Cursor.START);
        assertThat(broker.rows()).isEmpty();

        checks.advance(new Cursor(50, 0));
        assertThat(broker.rows()).containsOnlyKeys(HALF);
    }

    @Test
    void anOpOffsetAloneIsNoProgress() {
        broker.commit(OP, 0, 40);

        assertThat(checks.cursor()).isEqualTo(Cursor.START);
    }
}
