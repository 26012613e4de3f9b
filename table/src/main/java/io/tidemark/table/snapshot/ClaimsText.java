package io.tidemark.table.snapshot;

import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.Claim;
import io.tidemark.table.Claimant;
import io.tidemark.table.FrozenClaim;
import io.tidemark.table.OffsetTable;
import io.tidemark.table.StoredNotice;
import io.tidemark.table.UnseenChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes and parses a snapshot's member {@code tidemark.claims}. Each claim begins a line, and so does each row of its
 * unseen changes.
 *
 * <pre>
 * "broker-b":{"token":7,"epoch":1,"owner":"…","session":9,"acting":0,"sequence":3,"time":T,
 *             "mark":M,"markEpoch":1,"logPosition":L,"skipped":0,"overflow":0,
 *             "lineage":"…",                                      optional
 *             "noticeKind":"…","notice":"…","noticeTime":T,       optional
 *             "observing":1,                                      optional
 *             "unseen":{
 * "topic@group":{"row":11,"0":12}            revisions: of the whole row, if it changed, and by queue id
 * }}
 * </pre>
 */
final class ClaimsText {

    private static final String WHOLE_ROW = "row";

    private final OffsetJsonReader json;
    private final String broker;
    private final OrderedMembers members;

    private ClaimsText(OffsetJsonReader json, String broker) {
        this.json = json;
        this.broker = broker;
        this.members = new OrderedMembers(json, "the claim of broker", broker);
    }

    static void write(List<FrozenClaim> claims, OffsetJsonWriter json) throws IOException {
        json.startTable("claims");
        for (FrozenClaim frozen : claims) {
            Claim claim = frozen.claim();
            json.startLine(claim.broker());
            json.member("token", claim.token());
            json.member("epoch", claim.claimant().epoch());
            json.member("owner", claim.claimant().owner());
            json.member("session", claim.claimant().session());
            json.member("acting", claim.claimant().acting() ? 1 : 0);
            json.member("sequence", claim.sequence());
            json.member("time", claim.activeMillis());
            json.member("mark", claim.progress().mark());
            json.member("markEpoch", claim.progress().markEpoch());
            json.member("logPosition", claim.progress().logPosition());
            json.member("skipped", claim.progress().skipped());
            json.member("overflow", claim.overflow());
            if (!claim.lineage().isEmpty()) {
                json.member("lineage", claim.lineage());
            }
            StoredNotice notice = claim.notice();
            if (notice != null) {
                json.member("noticeKind", notice.kind());
                json.member("notice", notice.text());
                json.member("noticeTime", notice.timeMillis());
            }
            if (claim.observing()) {
                json.member("observing", 1);
            }
            writeUnseen(frozen.unseenChanges(), json);
            json.end();
        }
        json.endWithinLine();
    }

    private static void writeUnseen(List<UnseenChange> changes, OffsetJsonWriter json) throws IOException {
        json.startTable("unseen");
        int at = 0;
        while (at < changes.size()) {
            String row = changes.get(at).row();
            json.startLine(RowKey.topicAtGroup(row));
            for (; at < changes.size() && changes.get(at).row().equals(row); at++) {
                int queueId = changes.get(at).queueId();
                json.member(
                        queueId == UnseenChange.WHOLE_ROW ? WHOLE_ROW : Integer.toString(queueId),
                        changes.get(at).revision());
            }
            json.end();
        }
        json.endWithinLine();
    }

    /** Adds the claims to a table that already has all its positions. */
    static void read(OffsetJsonReader json, OffsetTable.Builder table) throws IOException {
        json.startObject("tidemark.claims");
        int count = 0;
        for (String broker = json.nextMember(); broker != null; broker = json.nextMember()) {
            ClaimsText claim = new ClaimsText(json, broker);
            try {
                claim.readInto(table);
            } catch (IllegalArgumentException e) {
                throw claim.members.rejected(e.getMessage());
            }
            count++;
        }
        if (count == 0 || count > Claim.COUNT_MAX) {
            throw json.rejected("tidemark.claims has " + count + " claims, expected 1 to " + Claim.COUNT_MAX);
        }
    }

    /** Reads one claim. Its members must be in the order in which they are written. */
    private void readInto(OffsetTable.Builder table) throws IOException {
        RowKey.requireBroker(broker);
        json.startObject("a claim");
        long token = members.number("token");
        long epoch = members.number("epoch");
        String owner = members.text("owner");
        long session = members.number("session");
        long acting = members.number("acting");
        if (acting > 1) {
            throw members.rejected("acting=" + acting + ", expected 0 or 1");
        }
        Claimant claimant = new Claimant(epoch, owner, session, acting == 1);
        long sequence = members.number("sequence");
        long time = members.number("time");
        Claim.Progress progress = new Claim.Progress(
                members.number("mark"),
                members.number("markEpoch"),
                members.number("logPosition"),
                members.number("skipped"));
        long overflow = members.number("overflow");
        String lineage = members.has("lineage") ? Claim.requireLineage(members.text("lineage")) : "";
        Claim.requireAtLeast("token", token, lineage.isEmpty() ? 1 : 0);
        StoredNotice notice = members.has("noticeKind")
                ? new StoredNotice(members.text("noticeKind"), members.text("notice"), members.number("noticeTime"))
                : null;
        boolean observing = members.has("observing");
        if (observing && members.number("observing") != 1) {
            throw members.rejected("observing is not 1, expected 1 or no such member");
        }
        List<UnseenChange> unseen = readUnseen();
        members.end();
        table.claim(
                new Claim(
                        broker,
                        token,
                        claimant,
                        sequence,
                        time,
                        progress,
                        unseen.size(),
                        overflow,
                        lineage,
                        notice,
                        observing),
                unseen);
    }

    private List<UnseenChange> readUnseen() throws IOException {
        json.startObject(members.next("unseen"));
        List<UnseenChange> changes = new ArrayList<>();
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            String row = RowKey.of(broker, name);
            json.startObject(row);
            for (String queue = json.nextMember(); queue != null; queue = json.nextMember()) {
                long revision = json.number("the revision");
                Claim.requireAtLeast("revision", revision, 1);
                changes.add(new UnseenChange(row, queueId(queue), revision));
                if (changes.size() > Claim.UNSEEN_CHANGES_MAX) {
                    throw members.rejected("more than " + Claim.UNSEEN_CHANGES_MAX + " unseen changes");
                }
            }
        }
        return changes;
    }

    private int queueId(String name) throws SnapshotFormatException {
        if (name.equals(WHOLE_ROW)) {
            return UnseenChange.WHOLE_ROW;
        }
        int queueId = QueueId.parse(name);
        if (queueId == QueueId.NONE) {
            throw members.rejected("an unseen change has the queue id '" + OffsetJsonReader.abbreviate(name)
                    + "', expected 'row' or 0 to " + PositionKey.QUEUE_ID_MAX);
        }
        return queueId;
    }
}
