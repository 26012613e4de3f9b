package io.tidemark.table.snapshot;

import java.nio.file.Path;
import java.util.regex.Pattern;

/** Describes an offset file whose content is lost, together with the remedy. */
public final class CorruptFile {

    /** Neither a broker nor a node keeps a .bak of such a file. */
    private static final Pattern TABLE_NAME = Pattern.compile("(?i)[.](csv|tsv|txt)$");

    private CorruptFile() {}

    /** Returns the message for a file that is corrupt for the given reason. */
    public static String problem(Path file, String reason) {
        if (TABLE_NAME.matcher(file.toString()).find()) {
            return "corrupt; export or copy it again (" + reason + ")";
        }
        String remedy = file.toString().endsWith(".bak")
                ? "use the file of the broker's slave, or a backup"
                : "use the .bak that a broker or node keeps beside its file, or another copy";
        return "corrupt; " + remedy + " (" + reason + ")";
    }
}
