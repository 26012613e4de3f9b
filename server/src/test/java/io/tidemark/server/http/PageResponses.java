package io.tidemark.server.http;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.advice.BrokerEvent;
import io.tidemark.advice.BrokerFacts;
import io.tidemark.advice.GroupAdvice;
import io.tidemark.advice.Repeats;
import io.tidemark.advice.SiteReport;
import io.tidemark.core.protocol.BrokerListBody;
import io.tidemark.core.protocol.EventsBody.Event;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.lag.GroupLagBody;
import io.tidemark.core.protocol.lag.GroupLagBody.Position;
import io.tidemark.core.protocol.lag.GroupLagSummary;
import io.tidemark.core.protocol.lag.GroupStatus;
import io.tidemark.core.protocol.lag.LagSeries;
import io.tidemark.core.protocol.verdict.VerdictListBody;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Builds API responses for {@link ServedPage#respond}. A test adds the optional members that it needs. */
final class PageResponses {

    static final long NOW = 1_800_000_000_000L;

    private static final JsonMapper JSON = new JsonMapper();

    private PageResponses() {}

    static ObjectNode group(String name, GroupStatus status) {
        LagSeries series = new LagSeries(NOW, 10_000, List.of(10L, 1_200L));
        return JSON.valueToTree(new GroupLagSummary(
                name,
                1,
                4,
                1,
                NOW,
                NOW,
                status,
                1_200L,
                45_000L,
                0,
                series,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                status.severity() >= GroupStatus.LAGGING.severity()));
    }

    /** Returns a position in the topic orders, at offset 4,711. */
    static ObjectNode position(String broker, int queueId, GroupStatus status) {
        return JSON.valueToTree(new Position(
                broker, "orders", queueId, 4_711, false, NOW, status, 0L, 5_911L, 1_200L, 45_000L, 0L, null, null, null,
                null, null, null, null, null, null, null, null, null, null));
    }

    /** Returns the response of {@code /api/v1/lag}. */
    static ObjectNode listing(ObjectNode... groups) {
        return lastPage(Map.of("groups", List.of(groups), "statuses", statuses(List.of(groups))));
    }

    /** Returns the response of {@code /api/v1/lag/NAME}. */
    static ObjectNode description(ObjectNode summary, List<ObjectNode> positions) {
        Map<Boolean, List<ObjectNode>> byOffset = positions.stream()
                .collect(Collectors.partitioningBy(
                        position -> position.get("offset").asLong() >= 0));
        ObjectNode body = lastPage(Map.of(
                "summary",
                summary,
                "positions",
                byOffset.getOrDefault(true, List.of()),
                "queuesWithoutOffset",
                byOffset.getOrDefault(false, List.of()),
                "statuses",
                statuses(positions)));
        return body.putPOJO(
                "steps",
                GroupAdvice.addTo(
                                GroupLagBody.decode(
                                        JsonBody.encode(body.deepCopy().put("next", ""))),
                                "broker-a")
                        .steps());
    }

    /** Returns the response of a history path. Each event is listed under the group of its first change. */
    static ObjectNode history(Event... events) {
        List<ObjectNode> listed = HistoryResources.shown(List.of(events), "").stream()
                .map(event -> JSON.<ObjectNode>valueToTree(event)
                        .put("group", event.event().changes().get(0).group()))
                .toList();
        return lastPage(Map.of("events", listed, "complete", true, "knownSinceMillis", 0));
    }

    /** Returns a broker whose slave has this verdict and cause. */
    static ObjectNode verdict(String broker, String verdict, String cause) {
        ObjectNode judged = JSON.createObjectNode()
                .put("verdict", verdict)
                .put("kind", "")
                .put("cause", cause)
                .put("remedy", "Fix it.");
        ObjectNode slave = judged.deepCopy()
                .put("address", "10.0.0.8:10911")
                .put("role", "slave")
                .put("state", "reporting")
                .put("mode", "full")
                .put("pluginVersion", "0.4.0")
                .put("rocketMqVersion", "5.5.0")
                .put("behindMillis", 120);
        judged.putArray("members").add(slave);
        judged.putArray("skippedGroups");
        judged.putArray("uncovered");
        return judged.put("broker", broker)
                .put("judgedBy", "failover")
                .put("observing", false)
                .put("repeatsWithout", 1_200)
                .put("repeatsWith", 4);
    }

    /** Returns a broker that only observes, and would be protected in full mode. */
    static ObjectNode observer(String broker) {
        ObjectNode judged = verdict(broker, "UNPROTECTED", "It observes.");
        ((ObjectNode) judged.get("members").get(0)).put("kind", "observing").put("mode", "observe");
        return judged.put("kind", "observing").put("observing", true).put("wouldBeProtected", true);
    }

    /** Returns a broker without the plug-in. */
    static ObjectNode notCovered(String broker) {
        ObjectNode judged = verdict(broker, "UNPROTECTED", "No plug-in.");
        judged.putArray("members");
        return judged.put("kind", "not-covered")
                .put("wouldBeProtected", false)
                .put("repeatsWithout", -1)
                .put("repeatsWith", -1)
                .putNull("stake");
    }

    /** Adds three hours of figures to a broker. Each peak is twice its mean, and the first group has the highest mean. */
    static ObjectNode withStake(ObjectNode broker, int mean, String... groups) {
        ArrayNode top = broker.putObject("stake")
                .put("periodMillis", 3 * 3_600_000)
                .put("meanWithout", mean)
                .put("peakWithout", 2 * mean)
                .put("meanWith", 3)
                .put("peakWith", 6)
                .putArray("groups");
        for (int i = 0; i < groups.length; i++) {
            top.addObject().put("group", groups[i]).put("mean", mean - i).put("peak", 2 * (mean - i));
        }
        return broker;
    }

    /** Returns the response of {@code /api/v1/report}. */
    static SiteReport verdicts(ObjectNode... brokers) {
        return report(List.of(), brokers);
    }

    /** @param reasons the events of the first broker, newest first */
    static SiteReport report(List<String> reasons, ObjectNode... brokers) {
        List<BrokerFacts> facts =
                VerdictListBody.decode(JsonBody.encode(Map.of("brokers", List.of(brokers)))).brokers().stream()
                        .map(check -> new BrokerFacts(
                                check,
                                null,
                                check.stake() == null ? null : new Repeats(7, 9, NOW, 0, 0),
                                NOW,
                                List.of(),
                                3))
                        .toList();
        List<BrokerEvent.Source> events = IntStream.range(0, reasons.size())
                .mapToObj(i -> new BrokerEvent.Source(
                        reasons.size() - i, NOW, brokers[0].get("broker").asText(), reasons.get(i)))
                .toList();
        return SiteReport.of(NOW, facts, List.of(), SiteReport.Failovers.of(events, true));
    }

    /** Returns the report on protected brokers with these claims. */
    static SiteReport reportOnClaims(BrokerListBody.Broker... claims) {
        List<BrokerFacts> facts = Stream.of(claims)
                .map(claim -> {
                    byte[] body = JsonBody.encode(Map.of("brokers", List.of(verdict(claim.broker(), "PROTECTED", ""))));
                    return new BrokerFacts(
                            VerdictListBody.decode(body).brokers().get(0), claim, null, 0, List.of(), 3);
                })
                .toList();
        return SiteReport.of(NOW, facts, List.of(), SiteReport.Failovers.UNREAD);
    }

    /** Returns a history with these events of broker-a, newest first. */
    static ObjectNode brokerHistory(String... reasons) {
        List<Event> events = IntStream.range(0, reasons.length)
                .mapToObj(i -> new Event(
                        reasons.length - i,
                        NOW,
                        "CLAIM",
                        "",
                        "",
                        reasons[i],
                        0,
                        0,
                        0,
                        List.of(),
                        "broker broker-a",
                        ""))
                .toList();
        return lastPage(Map.of(
                "events", HistoryResources.shown(events, ""), "complete", true, "knownSinceMillis", NOW - 86_400_000));
    }

    static ObjectNode lastPage(Map<String, ?> members) {
        ObjectNode body = JSON.valueToTree(members);
        return body.put("timeMillis", NOW).putNull("next");
    }

    private static Map<String, Long> statuses(List<ObjectNode> items) {
        return items.stream()
                .collect(Collectors.groupingBy(item -> item.get("status").asText(), Collectors.counting()));
    }
}
