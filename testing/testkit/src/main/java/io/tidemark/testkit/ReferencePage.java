package io.tidemark.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A file that is partly generated from the code. A test generates those parts again, and fails if the file then differs. */
public final class ReferencePage {

    private final Path file;
    private final List<String> lines;

    /** Reads a file, whose path begins at the root of the source tree. The working directory must be a module's. */
    public ReferencePage(String path) throws IOException {
        this.file = Path.of("..", path);
        this.lines = new ArrayList<>(Files.readAllLines(file));
    }

    /**
     * Replaces the last cells of each code's first table row. The page decides the order of the rows.
     *
     * @param heading the section that has the rows, with its leading hashes
     * @param cells by the code in a row's first cell
     * @throws AssertionError if the section lacks a row
     */
    public void setRows(String heading, Map<String, List<String>> cells) {
        Set<String> missing = new TreeSet<>(cells.keySet());
        String sibling = heading.substring(0, heading.indexOf(' ') + 1);
        for (int i = start(heading); i < lines.size() && !lines.get(i).startsWith(sibling); i++) {
            if (lines.get(i).startsWith("| `")) {
                List<String> row = List.of(lines.get(i).substring(1).split("\\|"));
                String code = row.get(0).strip().replace("`", "");
                List<String> last = cells.get(code);
                if (last != null && missing.remove(code)) {
                    String kept = String.join("|", row.subList(0, row.size() - last.size()));
                    lines.set(i, "|" + kept + "| " + String.join(" | ", last) + " |");
                }
            }
        }
        if (!missing.isEmpty()) {
            throw new AssertionError("add a row for each of " + missing + " under '" + heading + "' in " + file);
        }
    }

    /** Replaces everything after a line. */
    public void setRest(String line, List<String> rest) {
        lines.subList(start(line), lines.size()).clear();
        lines.addAll(rest);
    }

    /** Fails if the file differs from the generated one, which is then in the module's {@code target}. */
    public void requireCurrent() throws IOException {
        if (!lines.equals(Files.readAllLines(file))) {
            Path current = Files.write(Path.of("target").resolve(file.getFileName()), lines);
            throw new AssertionError("a generated file is stale. Update it with: cp " + current.toAbsolutePath() + " "
                    + file.toAbsolutePath().normalize());
        }
    }

    private int start(String line) {
        int index = lines.indexOf(line);
        if (index < 0) {
            throw new AssertionError(file + " lacks the line '" + line + "'");
        }
        return index + 1;
    }
}
