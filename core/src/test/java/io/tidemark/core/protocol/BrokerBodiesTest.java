package io.tidemark.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerBodiesTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "0200; version=2, expected 1",
                "0105; rows=5 remainingBytes=0",
                "01010161 02 00; flags=2",
                "01010161 00 01 000501; flags=1",
                "01010161 00 02 010500 010500; queueId=1 in row 0, expected more than 1",
                "01010161 00 01 80808080080500; queueId=2147483648 in row 0",
                "01010161 00 01 008005; truncated flags",
                "010000; expected the end"
            })
    void aMalformedRequestIsRejected(String hex, String remark) {
        byte[] body = HexFormat.of().parseHex(hex.replace(" ", ""));

        assertThatThrownBy(() -> BrokerRowsBody.decodeRequest(body))
                .isInstanceOf(InvalidFieldException.class)
                .hasMessageContaining(remark);
    }

    @ParameterizedTest
    @CsvSource({"16385, 1, rows=16385", "1, 65537, positions=65537"})
    void onlyARequestIsLimitedInSize(int rows, int positionsPerRow, String remark) {
        byte[] body = body(rows, positionsPerRow);

        assertThatThrownBy(() -> BrokerRowsBody.decodeRequest(body)).hasMessageContaining(remark);
        assertThat(BrokerRowsBody.decodeResponse(body).positionCount()).isEqualTo(rows * positionsPerRow);
    }

    @Test
    void aRequestMayReachBothLimits() {
        assertThat(BrokerRowsBody.decodeRequest(body(16_384, 4)).positionCount())
                .isEqualTo(65_536);
    }

    @Test
    void onlyReplacingRowsWithoutPositionsAreDeleted() {
        byte[] body = BrokerRowsBody.builder()
                .row("a@g", true)
                .row("b@g", false)
                .row("c@g", true)
                .position(300, Long.MAX_VALUE)
                .row("d@g", true)
                .build()
                .encode();

        assertThat(BrokerRowsBody.deletedRows(body)).containsExactly("a@g", "d@g");
    }

    @Test
    void theFirstRejectionNeedsAReason() {
        assertThatThrownBy(() -> RejectionsBody.decode(new byte[] {1, 1, 0, 0, 0}))
                .isInstanceOf(InvalidFieldException.class)
                .hasMessageContaining("reasonLength=0");
    }

    private static byte[] body(int rows, int positionsPerRow) {
        BrokerRowsBody.Builder body = BrokerRowsBody.builder();
        for (int row = 0; row < rows; row++) {
            body.row("t@g" + row, false);
            for (int queueId = 0; queueId < positionsPerRow; queueId++) {
                body.position(queueId, 1);
            }
        }
        return body.build().encode();
    }
}
