package io.tidemark.server.handler.rocketmq;

import io.tidemark.server.request.BrokerScope;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.table.OffsetRow;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Collects distinct names, sorted, from the rows in a broker scope. Rejects a list that does not fit in a frame. */
final class NamesScan implements TableScan {

    /** Bytes per listed name in addition to its characters: two quotes and a comma. */
    private static final int NAME_OVERHEAD_BYTES = 3;

    private final BrokerScope scope;
    private final int bytesMax;
    private final Picker picker;
    private final BiConsumer<ScanResponder, SortedSet<String>> listed;

    private final SortedSet<String> names = new TreeSet<>();

    /** Encoded size of the collected names. No more rows are read once it exceeds the limit. */
    private long bytes;

    /**
     * @param bytesMax the size limit of the list
     * @param listed receives the names and sends the response
     */
    NamesScan(BrokerScope scope, int bytesMax, Picker picker, BiConsumer<ScanResponder, SortedSet<String>> listed) {
        this.scope = scope;
        this.bytesMax = bytesMax;
        this.picker = picker;
        this.listed = listed;
    }

    /** Extracts names from a row key. */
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
    public void respond(ScanResponder responder) {
        if (bytes > bytesMax) {
            responder.rejectTooLarge();
        } else {
            listed.accept(responder, names);
        }
    }
}
