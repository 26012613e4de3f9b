package io.tidemark.cli.file;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tidemark.core.offset.Position;
import io.tidemark.core.offset.PositionKey;
import io.tidemark.core.offset.RowKey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Reads the offsets of a file in Tidemark's format that someone has edited, without its checksum and totals. */
final class EditedSnapshot {
    private EditedSnapshot() {}

    /**
     * Returns the positions, or empty if the file has another format.
     *
     * @param brokers turns a broker's name in the file into its name in position keys
     */
    static Optional<List<Position>> read(Path file, UnaryOperator<String> brokers) throws IOException {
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
        PositionsByRow positions = new PositionsByRow();
        addRows(root.path("offsetTable"), brokers.apply(""), positions);
        for (Map.Entry<String, JsonNode> broker :
                root.path("tidemark").path("brokers").properties()) {
            addRows(broker.getValue(), brokers.apply(broker.getKey()), positions);
        }
        return Optional.of(positions.sorted());
    }

    private static void addRows(JsonNode rows, String broker, PositionsByRow positions) throws UnusableFileException {
        for (Map.Entry<String, JsonNode> row : rows.properties()) {
            for (Map.Entry<String, JsonNode> queue : row.getValue().properties()) {
                String place = row.getKey() + " queue " + queue.getKey();
                JsonNode offset = queue.getValue();
                if (!offset.isIntegralNumber() || !offset.canConvertToLong()) {
                    throw new UnusableFileException(place + " has the offset " + offset + ", expected a whole number");
                }
                try {
                    PositionKey key = new PositionKey(
                            RowKey.requireValid(RowKey.of(broker, row.getKey())), Integer.parseInt(queue.getKey()));
                    if (!positions.add(new Position(key, offset.longValue()))) {
                        throw new UnusableFileException(place + " appears twice");
                    }
                } catch (IllegalArgumentException e) {
                    throw new UnusableFileException(place + " is invalid: " + e.getMessage());
                }
            }
        }
    }
}
