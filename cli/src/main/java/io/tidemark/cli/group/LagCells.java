package io.tidemark.cli.group;

import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.OutputOption;
import io.tidemark.client.GroupLag;
import io.tidemark.client.PositionLag;
import io.tidemark.core.text.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The columns for status and lag. They follow the older columns, which keep their places in CSV. */
final class LagCells {

    /** Explains an unknown lag. */
    static final String UNKNOWN = "Lag is unknown where no broker has reported the queues recently. It needs the broker"
            + " plug-in; see 'tidemark brokers list'.";

    private LagCells() {}

    /** Returns the names of a group's columns. */
    static List<String> groupColumns(OutputOption output) {
        return columns(
                output,
                List.of("consumers", "deadLetters"),
                List.of(
                        "deadLettersPerMinute",
                        "expired",
                        "unknownMillis",
                        "causes",
                        "stranded",
                        "uncommitted",
                        "inPerSecond",
                        "outPerSecond",
                        "catchUpMillis",
                        "retriedPercent"));
    }

    /** Returns the names of a position's columns. */
    static List<String> positionColumns(OutputOption output) {
        return columns(
                output,
                List.of("queueEnd", "client"),
                List.of(
                        "clientAddress",
                        "consumers",
                        "expired",
                        "unknownMillis",
                        "cause",
                        "stranded",
                        "uncommitted",
                        "skipRepeats",
                        "filters",
                        "reset",
                        "resetClient",
                        "resetClientAddress",
                        "resetObservation",
                        "resetTarget",
                        "resetFrom",
                        "resetConsumerOffset"));
    }

    /** A table shows the lag in time as text such as {@code 12m5s}, and leaves out what its status and notes say. */
    private static List<String> columns(OutputOption output, List<String> always, List<String> forPrograms) {
        List<String> columns = new ArrayList<>(List.of("status", "lag", output.forPeople() ? "lagTime" : "lagMillis"));
        columns.addAll(always);
        columns.addAll(output.forPeople() ? List.of() : forPrograms);
        return columns;
    }

    static List<@Nullable Object> of(OutputOption output, GroupLag group) {
        List<@Nullable Object> cells = cells(output, ShownStatus.of(group), group.lag(), group.lagTime());
        cells.add(group.consumers().orElse(null));
        cells.add(group.deadLetters().orElse(null));
        if (!output.forPeople()) {
            cells.add(group.deadLettersPerMinute().orElse(null));
            cells.add(group.expired().orElse(null));
            cells.add(group.unknownFor().map(Duration::toMillis).orElse(null));
            cells.add(
                    group.causes().isEmpty()
                            ? null
                            : String.join(" ", group.causes().keySet()));
            cells.add(group.stranded().orElse(null));
            cells.add(group.uncommitted().orElse(null));
            cells.add(group.inPerSecond().orElse(null));
            cells.add(group.outPerSecond().orElse(null));
            cells.add(group.catchUpTime().map(Duration::toMillis).orElse(null));
            cells.add(group.retriedPercent().orElse(null));
        }
        return cells;
    }

    static List<@Nullable Object> of(OutputOption output, PositionLag position) {
        List<@Nullable Object> cells = cells(output, ShownStatus.of(position), position.lag(), position.lagTime());
        cells.add(position.queueEnd().orElse(null));
        cells.add(position.client().map(FreeText::new).orElse(null));
        if (!output.forPeople()) {
            cells.add(position.clientAddress().map(FreeText::new).orElse(null));
            cells.add(position.consumers().orElse(null));
            cells.add(position.expired().orElse(null));
            cells.add(position.unknownFor().map(Duration::toMillis).orElse(null));
            cells.add(position.cause().orElse(null));
            cells.add(position.stranded().orElse(null));
            cells.add(position.uncommitted().orElse(null));
            cells.add(position.skipRepeats().orElse(null));
            cells.add(position.filters().isEmpty() ? null : new FreeText(String.join("; ", position.filters())));
            cells.add(position.reset().orElse(null));
            cells.add(position.resetClient().map(FreeText::new).orElse(null));
            cells.add(position.resetClientAddress().map(FreeText::new).orElse(null));
            cells.add(position.resetObservation().orElse(null));
            cells.add(position.resetTarget().orElse(null));
            cells.add(position.resetFrom().orElse(null));
            cells.add(position.resetConsumerOffset().orElse(null));
        }
        return cells;
    }

    private static List<@Nullable Object> cells(
            OutputOption output, ShownStatus status, Optional<Long> lag, Optional<Duration> time) {
        return new ArrayList<>(Arrays.<@Nullable Object>asList(
                output.forPeople() ? status.toString() : status.status().name(),
                lag.orElse(null),
                output.forPeople()
                        ? time.map(Words::duration).orElse(null)
                        : time.map(Duration::toMillis).orElse(null)));
    }
}
