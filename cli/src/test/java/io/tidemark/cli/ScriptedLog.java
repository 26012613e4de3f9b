package io.tidemark.cli;

import io.tidemark.table.Author;
import io.tidemark.table.ChangeKind;
import io.tidemark.table.stopped.LoggedEntry;
import io.tidemark.table.stopped.StoppedLog;
import java.io.IOException;
import java.util.List;

/** A log of three entries in the directories {@code good} and {@code damaged}; in the latter the second entry is corrupt. */
public final class ScriptedLog implements StoppedLog {

    @Override
    public void read(String directory, String logPath, long from, long to, Visitor visitor) throws IOException {
        if (!directory.equals("good") && !directory.equals("damaged")) {
            throw new IOException("there is no Raft log in " + directory + logPath);
        }
        for (LoggedEntry entry : List.of(
                new LoggedEntry(1L, 1L, "configuration", null, null, 0, "", null),
                directory.equals("good")
                        ? new LoggedEntry(
                                2L,
                                1L,
                                "CommitOffsets",
                                1_700_000_000_000L,
                                3,
                                90,
                                "",
                                new Author(ChangeKind.SET, "ops", "127.0.0.1", "why", 7, 0))
                        : LoggedEntry.problem(2L, "fails its checksum"),
                new LoggedEntry(3L, 2L, "no-op", null, null, 0, "", null))) {
            Long index = entry.index();
            if (index != null && index >= from && index <= to && !visitor.entry(entry)) {
                return;
            }
        }
    }
}
