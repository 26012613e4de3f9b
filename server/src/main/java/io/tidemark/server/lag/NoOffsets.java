package io.tidemark.server.lag;

import io.tidemark.core.offset.OffsetRow;

/** Stands for a row that a broker reports and the table lacks. Unlike a row of the table, it is empty. */
record NoOffsets() implements OffsetRow {
    @Override
    public int size() {
        return 0;
    }

    @Override
    public int queueId(int i) {
        throw new IndexOutOfBoundsException(i);
    }

    @Override
    public long offset(int i) {
        throw new IndexOutOfBoundsException(i);
    }

    @Override
    public boolean held(int i) {
        throw new IndexOutOfBoundsException(i);
    }
}
