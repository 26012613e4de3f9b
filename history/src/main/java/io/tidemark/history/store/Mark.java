package io.tidemark.history.store;

import io.tidemark.core.codec.ByteReader;
import io.tidemark.core.codec.ByteWriter;
import io.tidemark.table.TableSummary;

/** A state of the table: the index and time of its last entry. */
record Mark(long index, long timeMillis) {

    static final Mark ORIGIN = new Mark(0, 0);

    static Mark of(TableSummary table) {
        return new Mark(table.index(), table.timeMillis());
    }

    static Mark read(ByteReader in) {
        return new Mark(in.varint(), in.varint());
    }

    void write(ByteWriter out) {
        out.varint(index).varint(timeMillis);
    }

    Mark later(Mark other) {
        return other.index > index || (other.index == index && other.timeMillis > timeMillis) ? other : this;
    }

    Mark earlier(Mark other) {
        return other.index < index ? other : this;
    }
}
