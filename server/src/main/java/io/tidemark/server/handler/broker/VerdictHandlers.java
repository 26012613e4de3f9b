package io.tidemark.server.handler.broker;

import io.tidemark.advice.BrokerFacts;
import io.tidemark.advice.SiteReport;
import io.tidemark.advice.SkipHistory;
import io.tidemark.core.access.Permission;
import io.tidemark.core.protocol.AnswerHeader;
import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ErrorKind;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import io.tidemark.core.protocol.JsonBody;
import io.tidemark.core.protocol.RemotingCommand;
import io.tidemark.core.protocol.verdict.MemberReport;
import io.tidemark.core.protocol.verdict.RejectedClient;
import io.tidemark.server.access.AccessControl;
import io.tidemark.server.access.Need;
import io.tidemark.server.request.BrokerNames;
import io.tidemark.server.request.NameFields;
import io.tidemark.server.request.NodeStore;
import io.tidemark.server.request.ReadResponder;
import io.tidemark.server.request.RequestExchange;
import io.tidemark.server.scan.ScanResponder;
import io.tidemark.server.scan.TableScan;
import io.tidemark.server.scan.TableScans;
import io.tidemark.server.verdict.BrokerMembers;
import io.tidemark.server.verdict.SkipReader;
import io.tidemark.table.OffsetRow;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Handles {@code REPORT_MEMBER}, {@code CHECK_BROKERS} and {@code RETIRE_MEMBERS}. Each begins with a linearizable read.
 * A node that is cut off cannot relay, and the failed read sends the client to another node.
 */
public final class VerdictHandlers {
    /*
     * These requests of the protocol are behind brokers check. They add no log entry. Any node that has a leader serves them.
     *
     * - 11052 REPORT_MEMBER: ext fields: bname; body: a report; response on success: retiredMillis [retiredBrokers]
     * - 11053 CHECK_BROKERS: ext fields: [report]; response on success: revision, body: JSON
     * - 11054 RETIRE_MEMBERS: ext fields: bname; response on success: revision
     *
     * docs/reference/http.md has the JSON.
     */

    private final NodeStore store;
    private final BrokerNames brokers;
    private final BrokerMembers members;
    private final TableScans scans;
    private final AccessControl access;

    public VerdictHandlers(
            NodeStore store, BrokerNames brokers, BrokerMembers members, TableScans scans, AccessControl access) {
        this.store = store;
        this.brokers = brokers;
        this.members = members;
        this.scans = scans;
        this.access = access;
    }

    /** Keeps a member's report. It needs no token, because slaves and fenced masters report too. */
    public void report(RemotingCommand request, RequestExchange exchange) {
        String broker = NameFields.requireBroker(request.extFields(), brokers);
        MemberReport sent = MemberReport.decode(request.body());
        MemberReport report = access.usesPreviousSecret(exchange.caller(), request) ? sent.withPreviousSecret() : sent;
        store.readClaim(broker, new ReadResponder<>(exchange, (revision, claim) -> {
            if (members.report(broker, report)) {
                exchange.succeed(ExtFields.builder()
                        .add(FieldName.RETIRED_MILLIS, members.retiredMillis(broker))
                        .addUnlessEmpty(FieldName.RETIRED_BROKERS, String.join(",", members.newlyRetired(report)))
                        .build());
            } else {
                exchange.fail(
                        ErrorKind.NO_SPACE,
                        "this broker or cluster has too many members; run 'tidemark brokers retire' if some are gone, and otherwise divide the brokers between two clusters");
            }
        }));
    }

    /** Drops a broker's stopped and vanished members. */
    public void retire(RemotingCommand request, RequestExchange exchange) {
        String broker = NameFields.requireBroker(request.extFields(), brokers);
        store.readClaim(broker, new ReadResponder<>(exchange, (revision, claim) -> {
            members.retire(broker);
            exchange.succeed(AnswerHeader.success(revision).toFields());
        }));
    }

    /** Returns all verdicts, and on request the report on them. */
    public void check(RemotingCommand request, RequestExchange exchange) {
        boolean named = access.allows(exchange.caller(), () -> List.of(new Need(Permission.GET, "", "")));
        String report = request.extFields().getOr(FieldName.REPORT, "");
        switch (report) {
            case "" -> respond(exchange, named, null, SkipHistory.NONE);
            case "state" -> respond(exchange, named, SiteReport.Failovers.UNREAD, SkipHistory.NONE);
            case "failovers" -> {
                if (named) {
                    new SkipReader(store.history(), brokers)
                            .read((failovers, skips) -> respond(exchange, true, failovers, skips));
                } else {
                    respond(
                            exchange,
                            false,
                            SiteReport.Failovers.unreadable("the account lacks the permission GET for *@*"),
                            SkipHistory.NONE);
                }
            }
            default -> throw InvalidFieldException.bad(FieldName.REPORT, report, "state or failovers");
        }
    }

    /** The list can take megabytes, so it runs as a scan. Without {@code failovers}, it has no report. */
    private void respond(
            RequestExchange exchange, boolean named, SiteReport.@Nullable Failovers failovers, SkipHistory skips) {
        scans.submit(exchange, Consistency.LINEARIZABLE, new TableScan() {
            @Override
            public boolean looksAtEveryRow() {
                return false;
            }

            @Override
            public void row(String row, OffsetRow offsets) {
                throw new IllegalStateException("the verdicts need no rows, but were passed row=" + row);
            }

            @Override
            public void respond(ScanResponder responder) {
                List<BrokerFacts> facts = members.facts().stream()
                        .map(broker -> named ? broker : broker.withoutGroups())
                        .toList();
                Map<String, Object> body = new LinkedHashMap<>(
                        Map.of("brokers", facts.stream().map(BrokerFacts::check).toList()));
                List<RejectedClient> rejections = members.rejections();
                if (!rejections.isEmpty()) {
                    body.put("rejections", rejections);
                }
                if (failovers != null) {
                    body.put(
                            "report",
                            SiteReport.of(store.nowMillis(), facts, members.retired(facts), failovers, skips));
                }
                responder.succeed(AnswerHeader.success(responder.revision()).toFields(), JsonBody.encode(body));
            }
        });
    }
}
