package io.tidemark.client;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.PageResponseHeader;
import io.tidemark.core.protocol.RequestCode;
import io.tidemark.core.protocol.lag.DescribeGroupLagRequestHeader;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.GroupLagListBody;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagOrder;
import io.tidemark.core.protocol.lag.LagPaging;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the lag and status of groups, see {@link TidemarkClient#lag}. Lag is known only for brokers that run the broker
 * plug-in. Thread-safe. The methods block and read all pages, each with its own deadline.
 */
public final class Lag {

    private record Page(PageResponseHeader header, GroupLagBody body) {}

    private final Calls calls;
    private final AdmissionControl admission;

    Lag(Calls calls, AdmissionControl admission) {
        this.calls = calls;
        this.admission = admission;
    }

    /**
     * Lists groups. Unless they are ordered by name, a listing of more than 10,000 groups may miss a group whose lag
     * changes between two pages.
     */
    public List<GroupLag> groups(GroupFilter filter) throws TidemarkException {
        return groups(filter, ReadOptions.linearizable());
    }

    /** As {@link #groups(GroupFilter)}, with the given options. */
    public List<GroupLag> groups(GroupFilter filter, ReadOptions how) throws TidemarkException {
        Map<String, GroupLag> groups = new LinkedHashMap<>();
        String after = "";
        do {
            Request request = Request.read(
                    RequestCode.LIST_GROUP_LAG,
                    filter.toHeader(after, how.consistency()).toFields());
            GroupLagListBody page =
                    admission.await(calls.page(request, response -> GroupLagListBody.decode(response.body()), how));
            page.groups().forEach(group -> groups.putIfAbsent(group.group(), summary(group)));
            after = page.next();
        } while (!after.isEmpty() && groups.size() < filter.limit);
        return groups.values().stream().limit(filter.limit).toList();
    }

    /** Reads one group with all its positions. Returns empty if the group has no positions. */
    public Optional<GroupLagDescription> group(String name) throws TidemarkException {
        return group(name, ReadOptions.linearizable());
    }

    /** As {@link #group(String)}, with the given options. */
    public Optional<GroupLagDescription> group(String name, ReadOptions how) throws TidemarkException {
        List<Page> pages = new ArrayList<>();
        String after = "";
        do {
            Optional<Page> page = read(name, LagOrder.NAME, after, how);
            if (page.isEmpty()) {
                return Optional.empty();
            }
            pages.add(page.get());
            after = page.get().body().next();
        } while (!after.isEmpty());
        List<GroupLagBody> bodies = pages.stream().map(Page::body).toList();
        GroupLagBody first = bodies.get(0);
        // A page's steps are about its own positions.
        GroupLagBody worst = bodies.size() == 1
                ? first
                : read(name, LagOrder.WORST, "", how).map(Page::body).orElse(first);
        return Optional.of(new Results.GroupPositions(
                summary(first.summary()),
                bodies.stream()
                        .flatMap(body -> positions(body, body.positions()).stream())
                        .toList(),
                positions(first, first.queuesWithoutOffset()),
                worst.steps().stream()
                        .map(step -> new NextStep(step.text(), step.command()))
                        .toList(),
                pages.get(0).header().revision(),
                pages.stream().anyMatch(page -> page.header().stale())));
    }

    private Optional<Page> read(String group, LagOrder order, String after, ReadOptions how) throws TidemarkException {
        LagPaging paging = new LagPaging(null, order, after, LagPaging.MAX_MOST);
        ExtFields fields = new DescribeGroupLagRequestHeader(group, paging, how.consistency()).toFields();
        return admission.await(calls.page(Request.read(RequestCode.DESCRIBE_GROUP_LAG, fields), Lag::page, how));
    }

    private static Optional<Page> page(NodeResponse response) throws TidemarkException {
        if (response.is(ErrorKind.NOT_FOUND) || response.is(ErrorKind.STALE_NOT_FOUND)) {
            return Optional.empty();
        }
        return Optional.of(new Page(PageResponseHeader.from(response.fields()), GroupLagBody.decode(response.body())));
    }

    private static List<PositionLag> positions(GroupLagBody body, List<GroupLagBody.Position> listed) {
        return listed.stream().map(at -> position(body.summary().group(), at)).toList();
    }

    private static GroupLag summary(GroupLagSummary group) {
        return new Results.Group(
                new GroupSummary(
                        group.group(),
                        group.topics(),
                        group.positions(),
                        group.brokers(),
                        Times.known(group.movedMillis()),
                        Times.known(group.committedMillis())),
                group.status(),
                Optional.ofNullable(group.lag()),
                group.unknownPositions(),
                duration(group.lagMillis()),
                duration(group.unknownMillis()),
                group.noLastStatus() == null ? Optional.of(group.status()) : Optional.empty(),
                Optional.ofNullable(group.consumers()),
                Optional.ofNullable(group.expired()),
                Optional.ofNullable(group.deadLetters()),
                Optional.ofNullable(group.deadLettersPerMinute()),
                Collections.unmodifiableMap(Objects.requireNonNullElse(group.causes(), Map.of())),
                Optional.ofNullable(group.stranded()),
                Optional.ofNullable(group.uncommitted()),
                Optional.ofNullable(group.inPerSecond()),
                Optional.ofNullable(group.outPerSecond()),
                duration(group.catchUpMillis()),
                Optional.ofNullable(group.retriedPercent()),
                Objects.requireNonNullElse(
                        group.needsAttention(), group.status().severity() >= GroupStatus.LAGGING.severity()));
    }

    private static PositionLag position(String group, GroupLagBody.Position at) {
        Optional<GroupLagBody.Reset> reset = Optional.ofNullable(at.reset());
        return new Results.QueueLag(
                PositionKey.of(at.broker(), at.topic(), group, at.queueId()),
                at.offset(),
                at.held(),
                Times.known(at.movedMillis()),
                at.status(),
                Optional.ofNullable(at.queueStart()),
                Optional.ofNullable(at.queueEnd()),
                Optional.ofNullable(at.lag()),
                duration(at.lagMillis()),
                duration(at.reportAgeMillis()),
                duration(at.unknownMillis()),
                at.noLastStatus() == null ? Optional.of(at.status()) : Optional.empty(),
                Optional.ofNullable(at.consumers()),
                Optional.ofNullable(at.expired()),
                Optional.ofNullable(at.client()),
                Optional.ofNullable(at.clientAddress()),
                Optional.ofNullable(at.cause()),
                Optional.ofNullable(at.stranded()),
                Optional.ofNullable(at.uncommitted()),
                Optional.ofNullable(at.skipRepeats()),
                List.copyOf(Objects.requireNonNullElse(at.filters(), List.of())),
                reset.map(GroupLagBody.Reset::state),
                reset.map(GroupLagBody.Reset::client),
                reset.map(GroupLagBody.Reset::clientAddress),
                reset.map(GroupLagBody.Reset::observation),
                reset.map(GroupLagBody.Reset::target),
                reset.map(GroupLagBody.Reset::from),
                reset.map(GroupLagBody.Reset::consumerOffset));
    }

    private static Optional<Duration> duration(@Nullable Long millis) {
        return Optional.ofNullable(millis).map(Duration::ofMillis);
    }
}
