package io.tidemark.cli.offline;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The term and index of a node's last log entry, given as NAME@HOST:PORT=TERM:INDEX.
 *
 * @param address the node's former Raft address, by which Raft's configuration lists a voter
 */
record LastEntry(String node, String address, long term, long index) {

    private static final Pattern FORM = Pattern.compile("([^@=]+)@([^=]+)=(\\d{1,18}):(\\d{1,18})");

    /** Whether this log is more up to date than the other, as Raft compares logs in an election. */
    boolean isAfter(LastEntry other) {
        return term != other.term ? term > other.term : index > other.index;
    }

    @Override
    public String toString() {
        return node + "@" + address + "=" + term + ":" + index;
    }

    static final class Converter implements ITypeConverter<LastEntry> {
        @Override
        public LastEntry convert(String text) {
            Matcher parts = FORM.matcher(text);
            if (!parts.matches()) {
                throw new TypeConversionException(
                        "'" + text + "' is not a valid log entry, expected NAME@HOST:PORT=TERM:INDEX");
            }
            return new LastEntry(
                    parts.group(1), parts.group(2), Long.parseLong(parts.group(3)), Long.parseLong(parts.group(4)));
        }
    }
}
