package io.tidemark.cli.file;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import io.tidemark.table.TableHash;
import io.tidemark.table.snapshot.RefusedEntries;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads the offsets of a file in Tidemark's format that someone has edited, without its checksum and totals. */
final class EditedSnapshot {

    /** Above any offset that a queue reaches. A random hash yields a lower one for one position in 2^28. */
    private static final long PLAUSIBLE_OFFSET_MAX = 1L << 36;

    private final JsonNode tidemark;
    private final UnaryOperator<String> brokers;
    private final PositionsByRow positions = new PositionsByRow();
    private final List<Entry> entries = new ArrayList<>();

    /** A position, with the hash of its row's name in the file. */
    private record Entry(Position position, long rowHash, boolean held) {
        long hash() {
            return TableHash.positionHash(rowHash, position.key().queueId(), position.offset(), held);
        }

        /** Returns whether an earlier offset of this position explains a difference in the table hash. */
        boolean explains(long difference) {
            long earlier = TableHash.offsetWithHash(rowHash, position.key().queueId(), held, hash() + difference);
            return earlier >= 0 && earlier <= PLAUSIBLE_OFFSET_MAX;
        }
    }

    private EditedSnapshot(JsonNode tidemark, UnaryOperator<String> brokers) {
        this.tidemark = tidemark;
        this.brokers = brokers;
    }

    /**
     * Returns the content, or empty if the file has another format.
     *
     * @param brokers turns a broker's name in the file into its name in position keys
     */
    static Optional<PositionFile> read(Path file, UnaryOperator<String> brokers) throws IOException {
        JsonNode root;
        try {
            root = new ObjectMapper()
                    .enable(
                            JsonParser.Feature.STRICT_DUPLICATE_DETECTION,
                            JsonParser.Feature.ALLOW_UNQUOTED_FIELD_NAMES)
                    .readTree(file.toFile());
        } catch (JsonProcessingException e) {
            throw new UnusableFileException(
                    "line " + e.getLocation().getLineNr() + " is not valid JSON: " + e.getOriginalMessage());
        }
        if (!root.has("tidemark")) {
            return Optional.empty();
        }
        EditedSnapshot snapshot = new EditedSnapshot(root.path("tidemark"), brokers);
        snapshot.addRows(root.path("offsetTable"), "");
        for (Map.Entry<String, JsonNode> broker :
                root.path("tidemark").path("brokers").properties()) {
            snapshot.addRows(broker.getValue(), broker.getKey());
        }
        return Optional.of(new PositionFile(
                FileFormat.tidemark,
                true,
                snapshot.positions.sorted(),
                new RefusedEntries(),
                List.of(),
                snapshot.baseline(),
                Optional.of(snapshot.written())));
    }

    /**
     * Finds a single edited offset by the table hash, which is a sum over the positions. The format has no place for
     * {@link ExportChecks}, because its readers reject unknown members.
     */
    private Baseline baseline() {
        String clusterId = tidemark.path("clusterId").asText();
        String recorded = tidemark.path("tableHash").asText();
        if (recorded.matches("[0-9a-f]{16}")) {
            long difference = HexFormat.fromHexDigitsToLong(recorded)
                    - entries.stream().mapToLong(Entry::hash).sum();
            if (difference == 0) {
                return new Baseline.NoEdit(clusterId);
            }
            List<Entry> candidates =
                    entries.stream().filter(entry -> entry.explains(difference)).toList();
            if (candidates.size() == 1) {
                return new Baseline.OneEdit(clusterId, candidates.get(0).position());
            }
        }
        return new Baseline.UnknownEdits(clusterId, written());
    }

    private Instant written() {
        return Instant.ofEpochMilli(tidemark.path("time").asLong());
    }

    /** @param broker the broker's name in the file */
    private void addRows(JsonNode rows, String broker) throws UnusableFileException {
        for (Map.Entry<String, JsonNode> row : rows.properties()) {
            String name = broker.isEmpty() ? row.getKey() : row.getKey() + '@' + broker;
            for (Map.Entry<String, JsonNode> queue : row.getValue().properties()) {
                String place = row.getKey() + " queue " + queue.getKey();
                JsonNode offset = queue.getValue();
                if (!offset.isIntegralNumber() || !offset.canConvertToLong()) {
                    throw new UnusableFileException(place + " has the offset " + offset + ", expected a whole number");
                }
                try {
                    PositionKey key = new PositionKey(
                            RowKey.requireValid(RowKey.of(brokers.apply(broker), row.getKey())),
                            Integer.parseInt(queue.getKey()));
                    Position position = new Position(key, offset.longValue());
                    if (!positions.add(position)) {
                        throw new UnusableFileException(place + " appears twice");
                    }
                    boolean held = tidemark.path("held").path(name).has(queue.getKey());
                    entries.add(new Entry(position, TableHash.rowHash(name), held));
                } catch (IllegalArgumentException e) {
                    throw new UnusableFileException(place + " is invalid: " + e.getMessage());
                }
            }
        }
    }
}
