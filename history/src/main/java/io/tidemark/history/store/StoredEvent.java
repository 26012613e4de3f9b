package io.tidemark.history.store;

import io.tidemark.advice.BrokerNote;
import io.tidemark.core.codec.ByteReader;
import io.tidemark.core.codec.ByteWriter;
import io.tidemark.history.RecordedEvent;
import io.tidemark.raft.EntryChanges;
import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.OffsetView;
import io.tidemark.table.command.Authored;
import io.tidemark.table.command.BrokerCommand;
import io.tidemark.table.command.ClaimBroker;
import io.tidemark.table.command.ClaimGroup;
import io.tidemark.table.command.CloneGroup;
import io.tidemark.table.command.Command;
import io.tidemark.table.command.CreateBookmark;
import io.tidemark.table.command.DeleteBookmark;
import io.tidemark.table.command.NoteBroker;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * An event without its changes.
 *
 * <pre>
 * header:  varint time, text kind, text account, text address, text reason, varint operation, varint undoes,
 *          text group, text subject, varint positions, byte truncated
 * a row's value, per position:  varint queue id, varint 1 + old offset, varint 1 + new offset
 * </pre>
 *
 * @param group the group that the entry names even if it changes no position, or ""
 */
record StoredEvent(Mark at, Author author, String group, String subject, long positions, boolean truncated) {

    /** Describes an applied entry. */
    static StoredEvent of(Mark at, Command entry, EntryChanges changes) {
        Command command = entry.unwrapped();
        String group = "";
        String subject = "";
        if (command instanceof ClaimGroup claim) {
            group = claim.group();
            subject = "owner " + claim.owner() + (claim.scope().isEmpty() ? "" : ", scope " + claim.scope());
        } else if (command instanceof CreateBookmark bookmark) {
            group = bookmark.group();
            subject = "created bookmark " + bookmark.name();
        } else if (command instanceof DeleteBookmark bookmark) {
            group = bookmark.group();
            subject = "deleted bookmark " + bookmark.name();
        } else if (command instanceof CloneGroup clone) {
            subject = "from group " + clone.source().group();
        } else if (command instanceof BrokerCommand broker) {
            subject = RecordedEvent.subjectOf(broker.broker());
            group = broker instanceof NoteBroker note && note.informational()
                    ? BrokerNote.parse(note.notice().text()).group()
                    : "";
        }
        Author author = entry instanceof Authored authored
                ? authored.author()
                : new Author(kind(command, changes), "", "", "", 0, 0);
        return new StoredEvent(at, author, group, subject, changes.size(), !changes.isComplete());
    }

    private static ChangeKind kind(Command command, EntryChanges changes) {
        if (command instanceof ClaimBroker || command instanceof ClaimGroup) {
            return ChangeKind.CLAIM;
        }
        boolean movedBack = IntStream.range(0, changes.size()).anyMatch(i -> changes.after(i) != OffsetView.NONE);
        return movedBack ? ChangeKind.REWIND : ChangeKind.DELETE;
    }

    static StoredEvent decode(long index, byte[] header) {
        ByteReader in = new ByteReader(header);
        Mark at = new Mark(index, in.varint());
        Author author =
                new Author(ChangeKind.valueOf(in.text()), in.text(), in.text(), in.text(), in.varint(), in.varint());
        return new StoredEvent(at, author, in.text(), in.text(), in.varint(), in.u8() != 0);
    }

    byte[] header() {
        return new ByteWriter()
                .varint(at.timeMillis())
                .text(author.kind().name())
                .text(author.account())
                .text(author.address())
                .text(author.reason())
                .varint(author.operation())
                .varint(author.undoes())
                .text(group)
                .text(subject)
                .varint(positions)
                .u8(truncated ? 1 : 0)
                .take();
    }

    /** Returns the values of an entry's rows, by name. */
    static Map<String, byte[]> encodeRows(EntryChanges changes) {
        // Each element packs a queue id and a change's number, so that sorting orders a row's changes by queue id.
        Map<String, List<Long>> byRow = new HashMap<>();
        for (int i = 0; i < changes.size(); i++) {
            byRow.computeIfAbsent(changes.row(i), row -> new ArrayList<>(1))
                    .add(((long) changes.queueId(i) << Integer.SIZE) | i);
        }
        Map<String, byte[]> rows = new TreeMap<>();
        ByteWriter value = new ByteWriter();
        byRow.forEach((row, packed) -> {
            Collections.sort(packed);
            for (long element : packed) {
                int i = (int) element;
                value.varint(changes.queueId(i)).varint(changes.before(i) + 1).varint(changes.after(i) + 1);
            }
            rows.put(HistoryKeys.nameOfRow(row), value.take());
        });
        return rows;
    }

    /** Receives a changed position, and returns whether to continue. */
    @FunctionalInterface
    interface Visitor {
        boolean change(int queueId, long before, long after);
    }

    /** Visits the changes in a row's value. Returns false if the visitor stopped. */
    static boolean decodeRow(byte[] value, Visitor visitor) {
        ByteReader in = new ByteReader(value);
        while (in.hasMore()) {
            if (!visitor.change((int) in.varint(), in.varint() - 1, in.varint() - 1)) {
                return false;
            }
        }
        return true;
    }

    RecordedEvent with(List<RecordedEvent.Change> changes) {
        return new RecordedEvent(at.index(), at.timeMillis(), author, subject, positions, truncated, changes);
    }
}
