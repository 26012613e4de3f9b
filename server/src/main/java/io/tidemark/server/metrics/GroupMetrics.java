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
        header(
                GROUPS,
                "Number of groups with each `status`. If a group's status becomes unknown, the gauge still counts the group under its last "
                        + "known status. Groups that were last `OK` or `IDLE` are left out instead.");
        sample.statuses().forEach((status, count) -> line(GROUPS, '{' + label(status) + '}', count));
        header(UNKNOWN, "Number of groups whose status is unknown.");
        line(UNKNOWN, "", sample.unknown());
        header(
                OMITTED,
                "Number of groups that get no `tidemark_group_*` series. The settings below this table can exclude a group. All groups are "
                        + "excluded if the account with which Prometheus scrapes the node lacks the permission to read all groups.");
        line(OMITTED, "", sample.omitted());
        header(
                OMITTED_RUNNING,
                "Number of groups that have running consumers, but get no `tidemark_group_*` series because `groupMetricsMax` is too low.");
        line(OMITTED_RUNNING, "", sample.omittedRunning());
        header(
                CAUSE,
                "Why a `group` does not read its messages. The group has one series for each cause that Tidemark has found, with the cause's "
                        + "code in the label `cause`. The value is always 1.");
        for (Group group : sample.worst()) {
            group.reading().causes().forEach(cause -> line(CAUSE, '{' + label(group) + ",cause=\"" + cause + "\"}", 1));
        }
        header(
                STATUS,
                "Always 1, for each `group`. The label `status` is the group's current status. While the status is unknown, the label keeps "
                        + "the last known status.");
        for (Group group : sample.worst()) {
            if (group.status() != null) {
                line(STATUS, '{' + label(group) + ',' + label(group.status()) + '}', 1);
            }
        }
        perGroup(
                "lag_messages",
                "The lag of each `group`: the number of messages between the group's committed offsets and the ends of its queues.",
                Group::lag);
        perGroup("lag_seconds", "Age of the oldest unconsumed message of each `group`.", Group::lagMillis);
        perGroup(
                "unknown_seconds",
                "For how long the status of each `group` has been unknown. The series is absent while the status is known.",
                Group::unknownMillis);
        perGroup("consumers", "Connected consumers of each `group`.", Group::consumers);
        perGroup(
                "dead_letters",
                "Messages that have ever entered the dead-letter queues of each `group`.",
                Group::deadLetters);
        perGroup(
                "dead_letters_per_minute",
                "New dead letters per minute for each `group`, averaged over the last 5 minutes and rounded up.",
                Group::deadLettersPerMinute);
        perGroup(
                "retried_percent",
                "The share of retries and dead letters among the messages that a failing `group` gets. The series is absent for any other group.",
                group -> group.reading().retriedPercent() == 0
                        ? PositionStanding.UNKNOWN
                        : group.reading().retriedPercent());
        perGroup(
                "expired_messages",
                "Messages that a broker deleted before the `group` had read them. The gauge counts a deleted message until one hour after the "
                        + "group's offset has passed it.",
                Group::expired);
        perGroup(
                "uncommitted_messages",
                "Messages that each `group` has already pulled, but not yet committed. These messages also count in the group's lag.",
                group -> group.reading().uncommitted());
        perGroup(
                "lag_limit_messages",
                "The highest lag, in messages, that the setting `groupLagLimits` allows for each `group`.",
                group -> group.reading().limit().messages());
        perGroup(
                "lag_limit_seconds",
                "The highest age that `groupLagLimits` allows for the oldest unconsumed message of each `group`.",
                group -> group.reading().limit().millis());
        perGroup(
                "catch_up_seconds",
                "Time until each `group` will have read all waiting messages, if producers and consumers keep their present rates. The series "
                        + "is absent if the group is not catching up.",
                group -> group.reading().rates().catchUpMillis());
        rate(
                "tidemark_group_messages_in_per_second",
                "Messages per second that arrive in the queues of each `group`, averaged over the last 30 to 60 s.",
                GroupRates::inPerSecond);
        rate(
                "tidemark_group_messages_out_per_second",
                "Messages per second that each `group` reads, averaged over the last 30 to 60 s.",
                GroupRates::outPerSecond);
        perRow(
                "topic_lag_messages",
                "Lag in messages, by `group`, `topic` and `broker`. The node exports this metric only with `groupTopicMetrics=true`.",
                Row::lag);
        perRow(
                "topic_lag_seconds",
                "Age of the oldest unconsumed message, by `group`, `topic` and `broker`. The node exports this metric only with "
                        + "`groupTopicMetrics=true`.",
                Row::lagMillis);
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
