package io.tidemark.scenarios.safety;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.run.IdleGroup;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A broker's {@code consumerOffset.json}, read and changed as text, as an operator does.
 *
 * @param row the {@code topic@group} of interest
 */
public record OffsetFile(Broker broker, String row) {

    private static final Pattern POSITION = Pattern.compile("(\\d+)(\"?\\s*:\\s*)(\\d+)");

    /** Waits until the broker has saved this offset for each queue, and returns the file's content. */
    public String awaitSaved(long offset) {
        AtomicReference<String> content = new AtomicReference<>("");
        broker.process().await(broker + " has saved the offset " + offset, () -> {
            String text = Files.readString(broker.offsetFile());
            content.set(text);
            return offsetsIn(text).equals(IdleGroup.allAt(offset));
        });
        return Objects.requireNonNull(content.get());
    }

    public void replace(String content) throws IOException {
        Files.writeString(broker.offsetFile(), content);
    }

    /** Sets the row's offsets, and leaves the rest of the file as it is. */
    public void edit(long offset) throws IOException {
        String text = Files.readString(broker.offsetFile());
        MatchResult found = rowIn(text);
        String positions =
                POSITION.matcher(found.group(1)).replaceAll(position -> position.group(1) + position.group(2) + offset);
        replace(text.substring(0, found.start(1)) + positions + text.substring(found.end(1)));
    }

    /** Deletes the file and RocketMQ's backup of it. */
    public void delete() throws IOException {
        Files.deleteIfExists(broker.offsetFile());
        Files.deleteIfExists(broker.offsetFile().resolveSibling("consumerOffset.json.bak"));
    }

    private Map<Integer, Long> offsetsIn(String text) {
        Map<Integer, Long> offsets = new TreeMap<>();
        POSITION.matcher(rowIn(text).group(1))
                .results()
                .forEach(position -> offsets.put(Integer.valueOf(position.group(1)), Long.valueOf(position.group(3))));
        return offsets;
    }

    /** Finds the row in {@code offsetTable}. Other tables of the file can have a row of the same name. */
    private MatchResult rowIn(String text) {
        Matcher matcher = Pattern.compile('"' + Pattern.quote(row) + "\"\\s*:\\s*\\{([^}]*)}")
                .matcher(text);
        if (!matcher.find(Math.max(0, text.indexOf("\"offsetTable\"")))) {
            throw new IllegalStateException(broker.offsetFile() + " has no row " + row);
        }
        return matcher.toMatchResult();
    }
}
