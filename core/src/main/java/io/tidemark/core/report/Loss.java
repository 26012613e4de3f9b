package io.tidemark.core.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One way in which some brokers lose messages when a replica fails, unless the full mode prevents it.
 *
 * @param kind a short, stable name. With "none" or "unknown", this is the only entry of its brokers
 * @param cause the settings or the release that cause it; or ""
 * @param prevented whether the full mode prevents it
 * @param text all of that in sentences
 */
public record Loss(List<String> brokers, String kind, String cause, boolean prevented, String text) {

    static final String UNKNOWN = "unknown";

    /** Returns the losses of all brokers. Brokers with the same text share an entry. */
    static List<Loss> of(List<BrokerFacts> facts, SiteReport.Failovers failovers) {
        Map<String, Loss> byText = new LinkedHashMap<>();
        for (BrokerFacts broker : facts) {
            for (Loss loss : new LossRules(broker).apply(failovers)) {
                byText.merge(loss.text, loss, Loss::join);
            }
        }
        return List.copyOf(byText.values());
    }

    private Loss join(Loss same) {
        List<String> both = new ArrayList<>(brokers);
        both.addAll(same.brokers);
        return new Loss(both, kind, cause, prevented, text);
    }
}
