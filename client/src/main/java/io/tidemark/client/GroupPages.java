package io.tidemark.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Fetches all pages of a listing. Only one page is in flight at a time, so no lock is needed. */
final class GroupPages<T> {

    private final Function<String, CompletableFuture<GroupPage<T>>> question;
    private final Function<T, String> place;
    private final List<GroupPage<T>> pages = new ArrayList<>();

    /**
     * Creates a listing that has not started yet.
     *
     * @param question requests the page after a cursor, or the first page for ""
     * @param place returns an item's cursor
     */
    GroupPages(Function<String, CompletableFuture<GroupPage<T>>> question, Function<T, String> place) {
        this.question = question;
        this.place = place;
    }

    /** Fetches all pages; there is always at least one. */
    CompletableFuture<List<GroupPage<T>>> all() {
        return behind("");
    }

    private CompletableFuture<List<GroupPage<T>>> behind(String last) {
        return question.apply(last).thenCompose(page -> {
            pages.add(page);
            List<T> items = page.items();
            if (!page.header().more() || items.isEmpty()) {
                return CompletableFuture.completedFuture(pages);
            }
            return behind(place.apply(items.get(items.size() - 1)));
        });
    }

    /** Returns the items of all pages in order. */
    static <T> List<T> items(List<GroupPage<T>> pages) {
        return pages.stream().flatMap(page -> page.items().stream()).toList();
    }
}
