package io.tidemark.table.snapshot;

import io.tidemark.table.GroupClaim;
import io.tidemark.table.OffsetTable;
import java.io.IOException;
import java.util.List;

/**
 * Writes and parses a snapshot's member {@code tidemark.groupClaims}, with one claim per line.
 *
 * <pre>
 * "group@scope":{"token":7,"owner":"…","session":9,"sequence":3}
 * </pre>
 */
final class GroupClaimsText {

    private GroupClaimsText() {}

    /** Writes the member, unless there are no claims. */
    static void write(List<GroupClaim> claims, OffsetJsonWriter json, WrittenPositions written) throws IOException {
        if (claims.isEmpty()) {
            return;
        }
        json.startTable("groupClaims");
        for (GroupClaim claim : claims) {
            json.startLine(claim.group() + '@' + claim.scope());
            json.member("token", claim.token());
            json.member("owner", claim.owner());
            json.member("session", claim.session());
            json.member("sequence", claim.sequence());
            json.end();
            written.add(claim);
        }
        json.endWithinLine();
    }

    static void read(OffsetJsonReader json, OffsetTable.Builder table) throws IOException {
        json.startObject("tidemark.groupClaims");
        int count = 0;
        for (String name = json.nextMember(); name != null; name = json.nextMember()) {
            if (++count > GroupClaim.COUNT_MAX) {
                throw json.rejected("tidemark.groupClaims has more than " + GroupClaim.COUNT_MAX + " claims");
            }
            json.startObject("a group claim");
            OrderedMembers members = new OrderedMembers(json, "the group claim", name);
            int afterGroup = name.indexOf('@');
            if (afterGroup < 0) {
                throw members.rejected("expected group@scope");
            }
            try {
                table.groupClaim(new GroupClaim(
                        name.substring(0, afterGroup),
                        name.substring(afterGroup + 1),
                        members.number("token"),
                        members.text("owner"),
                        members.number("session"),
                        members.number("sequence")));
            } catch (IllegalArgumentException e) {
                throw members.rejected(e.getMessage());
            }
            members.end();
        }
        if (count == 0) {
            throw json.rejected("tidemark.groupClaims is empty");
        }
    }
}
