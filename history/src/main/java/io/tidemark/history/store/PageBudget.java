package io.tidemark.history.store;

/** Counts the positions of a page, and notes where the next page begins. Not thread-safe. */
final class PageBudget {

    private int left;
    private String next = "";
    private long lastIndex = -1;
    private Slot last = Slot.START;

    PageBudget(int max) {
        this.left = max;
    }

    /**
     * Takes the space of one position, or returns false if the page is full. The cursor then names the place after the last
     * position taken, because the caller may not be allowed to see the next row.
     */
    boolean take(Mark at, Slot slot) {
        if (left == 0) {
            endAt(at, at.index() == lastIndex ? new Slot(last.name(), last.queueId() + 1) : Slot.START);
            return false;
        }
        left--;
        lastIndex = at.index();
        last = slot;
        return true;
    }

    /** Leaves no space for further positions. */
    void fill() {
        left = 0;
    }

    void endAt(Mark at, Slot slot) {
        next = new PageCursor(at, slot).text();
    }

    boolean hasEnded() {
        return !next.isEmpty();
    }

    String next() {
        return next;
    }
}
