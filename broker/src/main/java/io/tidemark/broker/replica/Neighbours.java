package io.tidemark.broker.replica;

import io.tidemark.broker.settings.LineFile;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The other brokers of this replica's RocketMQ cluster, among which nodes find those without the plug-in. Nodes forget a
 * retirement when they restart, so the replicas remember it. Not thread-safe.
 */
public final class Neighbours {
    /** A report names so many characters of brokers. The next one continues with the rest. */
    private static final int CHARACTERS_MAX = 1_000;

    private static final int RETIRED_MAX = 10_000;

    private final Supplier<List<String>> names;
    private final LineFile file;

    /** Null until the file has been read. */
    private @Nullable Set<String> retired;

    private int next;

    /** @param file has one line per retired broker; it need not exist */
    public Neighbours(Supplier<List<String>> names, Path file, Consumer<String> warnings) {
        this.names = names;
        this.file = new LineFile(file, "'tidemark brokers check' may list retired brokers again", warnings);
    }

    /** Returns the brokers for the next report, each with whether it is retired. */
    Map<String, Boolean> next() {
        List<String> all = names.get();
        Map<String, Boolean> some = new TreeMap<>();
        for (int i = 0, characters = 0; i < all.size() && characters < CHARACTERS_MAX; i++) {
            next = (next + 1) % all.size();
            String name = all.get(next);
            some.put(name, retired().contains(name));
            characters += name.length() + 2;
        }
        return some;
    }

    void retire(Collection<String> brokers) {
        if (retired().addAll(brokers)) {
            file.write(retired());
        }
    }

    private Set<String> retired() {
        retired = retired == null ? new TreeSet<>(file.read(RETIRED_MAX)) : retired;
        return retired;
    }
}
