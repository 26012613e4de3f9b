package io.tidemark.cli.output;

import java.time.Duration;
import java.util.Locale;

/** A progress bar on standard error, drawn only if that is a terminal. Closing it erases the bar. Not thread-safe. */
public final class Progress implements AutoCloseable {

    private static final int BAR_WIDTH = 30;
    private static final long PAUSE_NANOS = Duration.ofMillis(100).toNanos();

    /** Moves the cursor to the start of the line and erases the line. */
    private static final String CLEAR = "\r\u001b[K";

    private final Terminal terminal;
    private final String what;
    private final long total;

    private long done;
    private long drawnAt;
    private boolean drawn;

    /**
     * Creates a bar that is not drawn yet.
     *
     * @param what the label, in a word or two
     * @param total the total units of work
     */
    public Progress(Terminal terminal, String what, long total) {
        this.terminal = terminal;
        this.what = what;
        this.total = total;
    }

    /** Adds completed units of work. */
    public void advance(long more) {
        done += more;
        if (terminal.errIsTerminal() && (!drawn || System.nanoTime() - drawnAt >= PAUSE_NANOS)) {
            draw();
            drawn = true;
            drawnAt = System.nanoTime();
        }
    }

    private void draw() {
        long parts = total == 0 ? BAR_WIDTH : Math.min(BAR_WIDTH, BAR_WIDTH * done / total);
        String bar = "#".repeat((int) parts) + ".".repeat((int) (BAR_WIDTH - parts));
        terminal.err().print(String.format(Locale.ROOT, "%s%s [%s] %,d of %,d", CLEAR, what, bar, done, total));
        terminal.err().flush();
    }

    @Override
    public void close() {
        if (drawn) {
            terminal.err().print(CLEAR);
            terminal.err().flush();
        }
    }
}
