package io.tidemark.server.handler.rocketmq;

import io.tidemark.core.offset.OffsetRow;
import io.tidemark.server.request.BrokerScope;
import io.tidemark.server.scan.TableAnswer;
import io.tidemark.server.scan.TableScan;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Collects names from the rows of some brokers, each once, and lists them in their order; no more than fit a frame. */
final class NamesScan implements TableScan {

    /** What a name takes in a list besides its characters: quotes and a comma. */
    private static final int NAME_OVERHEAD_BYTES = 3;

    private final BrokerScope scope;
    private final int bytesMax;
    private final Picker picker;
    private final BiConsumer<TableAnswer, SortedSet<String>> listed;

    private final SortedSet<String> names = new TreeSet<>();

    /** Invariant: what the names take in a list; nothing is added past the bound. */
    private long bytes;

    /**
     * @param bytesMax how long the list may be
     * @param listed told the names, to answer with
     */
    NamesScan(BrokerScope scope, int bytesMax, Picker picker, BiConsumer<TableAnswer, SortedSet<String>> listed) {
        this.scope = scope;
        this.bytesMax = bytesMax;
        this.picker = picker;
        this.listed = listed;
    }

    /** Takes names out of a row's key. */
    @FunctionalInterface
    interface Picker {

        void pick(String row, Consumer<String> names);
    }

    @Override
    public void row(String row, OffsetRow offsets) {
        if (bytes <= bytesMax && scope.covers(row)) {
            picker.pick(row, this::add);
        }
    }

    private void add(String name) {
        if (names.add(name)) {
            bytes += name.length() + NAME_OVERHEAD_BYTES;
        }
    }

    @Override
    public void answer(TableAnswer answer) {
        if (bytes > bytesMax) {
            answer.refuseTooLarge();
        } else {
            listed.accept(answer, names);
        }
    }
}
