package io.tidemark.broker.host.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import org.apache.rocketmq.store.AppendMessageResult;
import org.apache.rocketmq.store.AppendMessageStatus;
import org.apache.rocketmq.store.PutMessageResult;
import org.apache.rocketmq.store.PutMessageStatus;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchedBridgeTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', useHeadersInDisplayName = true, textBlock = """
            status                | append        | fenced | result
            OS_PAGE_CACHE_BUSY    | UNKNOWN_ERROR | false  | PUT_OK
            OS_PAGE_CACHE_BUSY    | PUT_OK        | false  | OS_PAGE_CACHE_BUSY
            SERVICE_NOT_AVAILABLE | UNKNOWN_ERROR | false  | SERVICE_NOT_AVAILABLE
            SERVICE_NOT_AVAILABLE | UNKNOWN_ERROR | true   | PUT_OK
            SLAVE_NOT_AVAILABLE   | PUT_OK        | true   | SLAVE_NOT_AVAILABLE
            """)
    void repeatsOnlyAWriteThatABusyOrFencedStoreHasNotAppended(
            PutMessageStatus status, AppendMessageStatus append, boolean isFenced, PutMessageStatus result) {
        Iterator<PutMessageResult> attempts = List.of(
                        new PutMessageResult(status, new AppendMessageResult(append)),
                        new PutMessageResult(
                                PutMessageStatus.PUT_OK, new AppendMessageResult(AppendMessageStatus.PUT_OK)))
                .iterator();

        assertThat(WatchedBridge.retryIfBusy(attempts::next, isFenced).getPutMessageStatus())
                .isEqualTo(result);
    }
}
