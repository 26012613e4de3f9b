package io.tidemark.core.protocol.lag;

import io.tidemark.core.protocol.BodyReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Reads the elements of a queue report, and limits their total number. Not thread-safe. */
final class ReportReader {
    private static final int QUEUE_IDS = 65_536;

    /** Smallest size of any element, each of which has at least two parts. */
    private static final int ELEMENT_BYTES_MIN = 2;

    private final byte[] bytes;
    private BodyReader in;
    private int elements;

    ReportReader(byte[] bytes, BodyReader in) {
        this.bytes = bytes;
        this.in = in;
    }

    BodyReader in() {
        return in;
    }

    /** Continues at another position of the body. */
    void seek(int position) {
        in = new BodyReader(bytes, position);
    }

    int count(String what) {
        int count = in.count(what, ELEMENT_BYTES_MIN);
        elements += count;
        if (elements > QueueReportBody.ELEMENTS_MAX) {
            throw BodyReader.corruption("elements=" + elements + ", expected at most " + QueueReportBody.ELEMENTS_MAX);
        }
        return count;
    }

    long number(String what) {
        long value = in.varint();
        if (value < 0) {
            throw BodyReader.corruption(what + "=" + Long.toUnsignedString(value) + ", expected at most 63 bits");
        }
        return value;
    }

    /** Validates and indexes the next entries, each of which has a name and a value. */
    <V> EncodedMap<V> byName(int entries, Function<ReportReader, V> value) {
        byte[] body = bytes;
        return new EncodedMap<>(
                body,
                in,
                entries,
                name -> {
                    if (name.indexOf(QueueDetails.MARK) == 0) {
                        throw BodyReader.corruption("a name begins with '@', which marks the details");
                    }
                    V unused = value.apply(this);
                },
                at -> value.apply(new ReportReader(body, at)));
    }

    /** Reads a count, and so many elements that begin with ascending queue ids. */
    <T> List<T> byQueueId(IntFunction<T> element) {
        int count = count("queues");
        List<T> read = new ArrayList<>(count);
        int previous = -1;
        for (int left = count; left > 0; left--) {
            int queueId = in.index("queueId", QUEUE_IDS);
            if (queueId <= previous) {
                throw BodyReader.corruption("queueId=" + queueId + " follows " + previous + ", expected ascending ids");
            }
            previous = queueId;
            read.add(element.apply(queueId));
        }
        return Collections.unmodifiableList(read);
    }
}
