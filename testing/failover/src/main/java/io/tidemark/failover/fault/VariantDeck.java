package io.tidemark.failover.fault;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/** Deals a fault's variants to its rounds in random order, each one before any is repeated. */
final class VariantDeck<T> {

    private final List<T> variants;
    private final Deque<T> left = new ArrayDeque<>();

    VariantDeck(List<T> variants) {
        this.variants = List.copyOf(variants);
    }

    /** Returns a deck whose first pass is in the given order, so that a run of one round has the hardest variant. */
    static <T> VariantDeck<T> hardestFirst(List<T> variants) {
        VariantDeck<T> deck = new VariantDeck<>(variants);
        deck.left.addAll(variants);
        return deck;
    }

    T deal(Random random) {
        if (left.isEmpty()) {
            List<T> shuffled = new ArrayList<>(variants);
            Collections.shuffle(shuffled, random);
            left.addAll(shuffled);
        }
        return left.remove();
    }
}
