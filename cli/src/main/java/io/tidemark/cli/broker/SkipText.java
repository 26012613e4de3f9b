package io.tidemark.cli.broker;

import io.tidemark.advice.SiteReport;
import io.tidemark.advice.Skip;
import io.tidemark.cli.connect.Servers;
import io.tidemark.cli.output.FreeText;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.text.Words;
import java.util.List;

/** Prints a report's skipped messages for people. */
record SkipText(Terminal terminal, Servers servers, SiteReport report) {

    /** Prints the skips that wait for a replay, each with its commands. */
    void printOpen() {
        if (report.skipped().isEmpty()) {
            return;
        }
        terminal.paragraph(0, report.skipped());
        for (Skip skip : report.skips()) {
            if (skip.state() == Skip.State.OPEN) {
                terminal.out().println();
                print(skip);
            }
        }
        terminal.out().println();
    }

    void printPast() {
        List<Skip> past = report.skips().stream()
                .filter(skip -> skip.state() != Skip.State.OPEN)
                .toList();
        if (!past.isEmpty()) {
            terminal.out().println();
            terminal.paragraph(0, "Earlier skipped messages:");
            past.forEach(this::print);
        }
    }

    private void print(Skip skip) {
        terminal.paragraph(2, Words.time(skip.timeMillis()) + " " + skip.headline());
        skip.ranges().forEach(range -> terminal.paragraph(6, range.inWords()));
        skip.advice().forEach(sentence -> terminal.paragraph(4, sentence));
        // A command stays on one line, so that it can be copied.
        skip.commands()
                .forEach(words -> terminal.out()
                        .println("      " + new FreeText(servers.step("", words).strip())));
    }
}
