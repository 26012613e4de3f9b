package io.tidemark.cli.broker;

import io.tidemark.advice.Loss;
import io.tidemark.cli.output.Terminal;
import io.tidemark.core.text.Words;
import java.util.List;
import java.util.stream.Stream;

/** Prints the parts that a node's report and a scan have in common. */
public final class LossText {

    private LossText() {}

    /** Prints one sentence to a line. */
    public static void printConclusion(Terminal terminal, String conclusion) {
        terminal.paragraph(0, "Conclusion:");
        Stream.of(conclusion.split("(?<=\\.) (?=[A-Z])")).forEach(sentence -> terminal.paragraph(2, sentence));
    }

    public static void print(Terminal terminal, List<Loss> losses) {
        if (!losses.isEmpty()) {
            terminal.heading("How messages can be lost when one replica fails");
        }
        for (int i = 0; i < losses.size(); i++) {
            Loss loss = losses.get(i);
            terminal.paragraph(2, Words.some(loss.brokers()) + ": " + loss.problem());
            if (loss.remedy().isEmpty()) {
                continue;
            }
            terminal.paragraph(4, "Cause: " + loss.cause() + ". " + loss.outlook());
            Loss above = i == 0 ? null : losses.get(i - 1);
            if (above != null
                    && above.remedy().equals(loss.remedy())
                    && above.cost().startsWith(loss.cost())) {
                terminal.paragraph(4, "Without Tidemark: as above.");
            } else {
                terminal.paragraph(4, "Without Tidemark: " + loss.remedy());
                terminal.paragraph(4, "Its cost: " + loss.cost());
            }
        }
    }
}
