package io.tidemark.cli.offset;

import io.tidemark.core.offset.PositionKey;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** One item of {@code --queue}: a queue id such as {@code 3}, or an inclusive range such as {@code 0-3}. */
record QueueRange(int first, int last) {

    static final class Converter implements ITypeConverter<QueueRange> {

        private static final Pattern RANGE = Pattern.compile("\\+?([0-9]{1,9})(?:\\s*-\\s*([0-9]{1,9}))?");

        @Override
        public QueueRange convert(String text) {
            Matcher range = RANGE.matcher(text.strip());
            if (range.matches()) {
                int first = Integer.parseInt(range.group(1));
                int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
                if (first <= last && last <= PositionKey.QUEUE_ID_MAX) {
                    return new QueueRange(first, last);
                }
            }
            throw new TypeConversionException("'" + text + "', expected a queue id from 0 to "
                    + PositionKey.QUEUE_ID_MAX + ", or an ascending range such as 0-3");
        }
    }
}
