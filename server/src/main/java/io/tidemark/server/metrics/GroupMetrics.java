package io.tidemark.server.metrics;

import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.server.lag.GroupRates;
import io.tidemark.server.lag.LagSample;
import io.tidemark.server.lag.LagSample.Group;
import io.tidemark.server.lag.LagSample.Row;
import io.tidemark.server.lag.PositionStanding;
import io.tidemark.server.request.BrokerNames;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/**
 * Writes the metrics of consumer groups in Prometheus's text format. They bypass the registry, where replacing
 * thousands of meters on each scrape is slow. The names in a row's key contain no character that needs escaping.
 */
final class GroupMetrics {
    private static final String GROUPS = "tidemark_groups";
    private static final String OMITTED = "tidemark_groups_omitted";
    private static final String OMITTED_RUNNING = "tidemark_groups_omitted_running";
    private static final String CAUSE = "tidemark_group_cause";
    private static final String STATUS = "tidemark_group_status";
    private static final String UNKNOWN = "tidemark_groups_unknown";

    private final StringBuilder text = new StringBuilder();
    private final LagSample sample;
    private final BrokerNames brokers;

    private GroupMetrics(LagSample sample, BrokerNames brokers) {
        this.sample = sample;
        this.brokers = brokers;
    }

    /** Returns the metrics of a sample; "" if no broker has a claim. */
    static String text(LagSample sample, BrokerNames brokers) {
        GroupMetrics metrics = new GroupMetrics(sample, brokers);
        if (!sample.statuses().isEmpty()) {
            metrics.write();
        }
        return metrics.text.toString();
    }

    private void write() {
        header(GROUPS, "Consumer groups with each status");
        sample.statuses().forEach((status, count) -> line(GROUPS, '{' + label(status) + '}', count));
        header(UNKNOWN, "Consumer groups whose status is unknown because a broker does not report");
        line(UNKNOWN, "", sample.unknown());
        header(OMITTED, "Groups that have no series of their own because of settings or permissions");
        line(OMITTED, "", sample.omitted());
        header(OMITTED_RUNNING, "Running groups that have no series of their own because of groupMetricsMax");
        line(OMITTED_RUNNING, "", sample.omittedRunning());
        header(CAUSE, "1 for each reason why the group does not read its messages");
        for (Group group : sample.worst()) {
            group.reading().causes().forEach(cause -> line(CAUSE, '{' + label(group) + ",cause=\"" + cause + "\"}", 1));
        }
        header(STATUS, "1 for the group's current or last known status");
        for (Group group : sample.worst()) {
            if (group.status() != null) {
                line(STATUS, '{' + label(group) + ',' + label(group.status()) + '}', 1);
            }
        }
        perGroup("lag_messages", "Messages after the group's offsets", Group::lag);
        perGroup("lag_seconds", "Age of the group's oldest unconsumed message", Group::lagMillis);
        perGroup("unknown_seconds", "For how long the group's status has been unknown", Group::unknownMillis);
        perGroup("consumers", "The group's connected consumers", Group::consumers);
        perGroup("dead_letters", "Messages that have entered the group's dead-letter queues", Group::deadLetters);
        perGroup("dead_letters_per_minute", "New dead letters, as a mean of 5 minutes", Group::deadLettersPerMinute);
        perGroup(
                "retried_percent",
                "The share of retries among the messages that a failing group gets",
                group -> group.reading().retriedPercent() == 0
                        ? PositionStanding.UNKNOWN
                        : group.reading().retriedPercent());
        perGroup("expired_messages", "Messages recently deleted before the group read them", Group::expired);
        perGroup(
                "uncommitted_messages",
                "Messages read but not committed",
                group -> group.reading().uncommitted());
        perGroup(
                "lag_limit_messages",
                "The group's limit in groupLagLimits",
                group -> group.reading().limit().messages());
        perGroup(
                "lag_limit_seconds",
                "The group's limit in groupLagLimits",
                group -> group.reading().limit().millis());
        perGroup(
                "catch_up_seconds",
                "Time until no message is unread",
                group -> group.reading().rates().catchUpMillis());
        rate(
                "tidemark_group_messages_in_per_second",
                "Messages that enter the group's queues",
                GroupRates::inPerSecond);
        rate("tidemark_group_messages_out_per_second", "Messages that the group reads", GroupRates::outPerSecond);
        perRow("topic_lag_messages", "Messages after the group's offsets in one topic of one broker", Row::lag);
        perRow("topic_lag_seconds", "Age of the oldest of those messages", Row::lagMillis);
    }

    private void perGroup(String suffix, String help, ToLongFunction<Group> value) {
        gauge(suffix, help, sample.worst(), GroupMetrics::label, value);
    }

    private void rate(String name, String help, ToDoubleFunction<GroupRates> value) {
        header(name, help);
        for (Group group : sample.worst()) {
            if (group.reading().rates().isKnown()) {
                line(
                        name,
                        '{' + label(group) + '}',
                        value.applyAsDouble(group.reading().rates()));
            }
        }
    }

    private void perRow(String suffix, String help, ToLongFunction<Row> value) {
        gauge(suffix, help, sample.rows(), this::labels, value);
    }

    /** Writes the values that are known. Those of a gauge in seconds are given in milliseconds. */
    private <T> void gauge(
            String suffix, String help, List<T> items, Function<T, String> labels, ToLongFunction<T> value) {
        String name = "tidemark_group_" + suffix;
        header(name, help);
        for (T item : items) {
            long number = value.applyAsLong(item);
            if (number != PositionStanding.UNKNOWN) {
                line(
                        name,
                        '{' + labels.apply(item) + '}',
                        name.endsWith("_seconds") ? (Number) (number / 1e3) : (Number) number);
            }
        }
    }

    private String labels(Row row) {
        return "group=\"" + RowKey.group(row.key()) + "\",topic=\"" + RowKey.topic(row.key()) + "\",broker=\""
                + brokers.told(RowKey.broker(row.key())) + '"';
    }

    private void header(String name, String help) {
        text.append("# HELP " + name + ' ' + help + "\n# TYPE " + name + " gauge\n");
    }

    private void line(String name, String labels, Number value) {
        text.append(name).append(labels).append(' ').append(value).append('\n');
    }

    private static String label(Group group) {
        return "group=\"" + group.name() + '"';
    }

    private static String label(GroupStatus status) {
        return "status=\"" + status + '"';
    }
}
