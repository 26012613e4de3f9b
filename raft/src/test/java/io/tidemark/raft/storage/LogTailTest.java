package io.tidemark.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogTailTest {
    @Test
    void keepsConsecutiveEntriesAfterTheSnapshotUpToItsBound() {
        LogTail tail = new LogTail(2, 2_500);
        for (long index = 1; index <= 4; index++) {
            tail.offer(index, new byte[1_000]);
        }
        tail.offer(5, new byte[1]);

        assertThat(takeAll(tail)).containsExactly(2L, 3L);
        assertThat(takeAll(tail)).as("each entry is returned once").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "3, 0"})
    void onlyANewerSnapshotDropsTheEntries(long firstIndex, int kept) {
        LogTail tail = LogTail.after(1);
        tail.offer(2, new byte[1]);
        tail.offer(3, new byte[1]);

        tail.logBeginsAt(firstIndex);

        assertThat(takeAll(tail)).hasSize(kept);
    }

    private static List<Long> takeAll(LogTail tail) {
        return LongStream.rangeClosed(0, 6)
                .filter(index -> tail.take(index) != null)
                .boxed()
                .toList();
    }
}
