package io.tidemark.cli.time;

import io.tidemark.client.History;
import io.tidemark.client.HistoryResult;
import io.tidemark.client.OffsetSample;
import io.tidemark.client.TidemarkException;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;

/** A point in a cluster's history: a time or a revision. */
public sealed interface PastPoint {

    /** Reads the newest known offset of each of a group's positions at or before this point. */
    HistoryResult<OffsetSample> read(History history, String group) throws TidemarkException;

    /** As {@link #read}, for all groups, or all groups of a topic. */
    HistoryResult<OffsetSample> readAllGroups(History history, Optional<String> topic) throws TidemarkException;

    /** A time by the leader's clock. */
    record Time(Instant time) implements PastPoint {

        @Override
        public HistoryResult<OffsetSample> read(History history, String group) throws TidemarkException {
            return history.asOf(group, time);
        }

        @Override
        public HistoryResult<OffsetSample> readAllGroups(History history, Optional<String> topic)
                throws TidemarkException {
            return history.allGroupsAsOf(topic, time);
        }

        @Override
        public String toString() {
            return time.toString();
        }
    }

    /** The state right after a log entry. */
    record Revision(long revision) implements PastPoint {

        @Override
        public HistoryResult<OffsetSample> read(History history, String group) throws TidemarkException {
            return history.asOfRevision(group, revision);
        }

        @Override
        public HistoryResult<OffsetSample> readAllGroups(History history, Optional<String> topic)
                throws TidemarkException {
            return history.allGroupsAsOfRevision(topic, revision);
        }

        @Override
        public String toString() {
            return "revision " + revision;
        }
    }

    /** Reads a number as a revision, unless it has the 13 or more digits of a time and no prefix such as {@code r}. */
    final class Converter implements ITypeConverter<PastPoint> {

        private static final Pattern REVISION = Pattern.compile("(?i)\\s*(?:r|rev|revision)? *([0-9]{1,18})\\s*");

        @Override
        public PastPoint convert(String text) {
            Matcher revision = REVISION.matcher(text);
            return revision.matches() && !PastTimes.isNumericTime(text.strip())
                    ? new Revision(Long.parseLong(revision.group(1)))
                    : new Time(new PastTimes().convert(text, "a revision or a time: " + PastTimes.FORMS));
        }
    }
}
