package io.tidemark.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.core.offset.FormatLevel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ReleasedViewsTest {

    private final OffsetTable table = OffsetTable.empty(FormatLevel.NEWEST);
    private long index;

    private record Open(FrozenOffsets view, Map<String, Long> expected) {}

    @Test
    void aRowIsNotCopiedOnceItsViewIsReleased() {
        put("t@g", 1);
        FrozenOffsets view = table.freeze();
        OffsetRow before = onlyRow(view);
        view.release();

        put("t@g", 2);

        assertThat(onlyRow(table.freeze())).isSameAs(before);
    }

    @Test
    void openViewsAndBookmarksAreUnaffectedByAnyReleaseOrder() {
        SplittableRandom random = new SplittableRandom(7);
        Map<String, Long> model = new HashMap<>();
        Map<String, Long> bookmarked = Map.of();
        List<Open> open = new ArrayList<>();
        for (int step = 0; step < 20_000; step++) {
            int choice = random.nextInt(100);
            if (choice < 10 && open.size() < 3) {
                open.add(new Open(table.freeze(), Map.copyOf(model)));
            } else if (choice < 30 && !open.isEmpty()) {
                Open ended = open.remove(random.nextInt(open.size()));
                assertThat(offsets(ended.view())).as("step %d", step).isEqualTo(ended.expected());
                ended.view().release();
            } else if (step % 500 == 0) {
                Map<String, Long> stored = new HashMap<>();
                table.freeze().forEachBookmarkedRow("b", (row, offsets) -> stored.put(row, offsets.offset(0)));
                assertThat(stored).as("step %d", step).isEqualTo(bookmarked);
                String group = random.nextBoolean() ? "g" : "";
                table.apply(++index, 1, 1_000, editor -> {
                    editor.removeBookmark("b");
                    editor.putBookmark("b", group, "", "");
                });
                bookmarked = Map.copyOf(model);
            } else {
                String row = "t" + random.nextInt(20) + "@g";
                put(row, step);
                model.put(row, (long) step);
            }
        }
    }

    private void put(String row, long offset) {
        table.apply(++index, 1, 1_000, editor -> editor.put(row, 0, offset));
    }

    private static Map<String, Long> offsets(FrozenOffsets view) {
        Map<String, Long> offsets = new HashMap<>();
        view.forEachRow((row, positions) -> offsets.put(row, positions.offset(0)));
        return offsets;
    }

    private static OffsetRow onlyRow(FrozenOffsets view) {
        List<OffsetRow> rows = new ArrayList<>();
        view.forEachRow((row, positions) -> rows.add(positions));
        return rows.get(0);
    }
}
