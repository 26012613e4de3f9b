import io.tidemark.client.Operation;
import io.tidemark.client.TidemarkClient;

/**
 * Records for {@code scripts/dev/freeze-data} that a group has dropped four messages, and was sent two of them. The texts are those of the
 * plug-in and of {@code tidemark redeliver}, which would need running consumers.
 */
final class SkipNotes {
    private static final String[] NOTES = {
        "skipped: the group never received these messages (topic=payments cause=filters queues=0:0-3 group=ledger)",
        "dropped: consumers with different filters may have dropped messages (messages=4)",
        "redelivery: a delivery of skipped messages begins (topic=payments messages=2 group=ledger)",
        "delivered: sent to the retry topic (topic=payments queues=0:0-1 group=ledger)"
    };

    /** After the class's name, the only word is the node's address. */
    public static void run(String[] words) throws Exception {
        try (TidemarkClient client = Applications.connect(words[1])) {
            Operation operation = client.operation("");
            for (String note : NOTES) {
                String[] kindAndText = note.split(": ", 2);
                operation.note("broker-a", kindAndText[0], kindAndText[1]);
            }
        }
    }
}
