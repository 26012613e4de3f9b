package io.tidemark.table.snapshot;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads an object whose members have fixed names and a fixed order. Each error message names the object. */
final class OrderedMembers {

    private final OffsetJsonReader json;
    private final String kind;
    private final String name;

    /** The name of a member that {@link #has} has reached, and whose value has not been read. */
    private @Nullable String pending;

    /** @param kind what the object is, such as "the bookmark" */
    OrderedMembers(OffsetJsonReader json, String kind, String name) {
        this.json = json;
        this.kind = kind;
        this.name = name;
    }

    long number(String member) throws IOException {
        return json.number(next(member));
    }

    String text(String member) throws IOException {
        return json.text(next(member));
    }

    /** Returns whether an optional member is next. A required member must follow it. */
    boolean has(String member) throws IOException {
        pending = nextName();
        if (pending == null) {
            throw rejected("its last members are missing");
        }
        return member.equals(pending);
    }

    private @Nullable String nextName() throws IOException {
        String next = pending != null ? pending : json.nextMember();
        pending = null;
        return next;
    }

    /** Advances to the value of the next member, which must have this name, and returns the name. */
    String next(String member) throws IOException {
        if (!member.equals(nextName())) {
            throw rejected("expected the member " + member);
        }
        return member;
    }

    /** Checks that the object has no further member. */
    void end() throws IOException {
        String extra = nextName();
        if (extra != null) {
            throw rejected("unknown member " + OffsetJsonReader.abbreviate(extra));
        }
    }

    SnapshotFormatException rejected(@Nullable String problem) {
        return json.rejected(kind + " '" + OffsetJsonReader.abbreviate(name) + "': " + problem);
    }
}
