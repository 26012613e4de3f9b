package io.tidemark.advice;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One way in which some brokers lose messages when a replica fails, unless the full mode prevents it.
 *
 * @param kind a short, stable name. With "none" or "unknown", this is the only entry of its brokers
 * @param cause the settings or the release that cause it; or ""
 * @param prevented whether the full mode prevents it, even if that mode is not on
 * @param text the problem, its cause and the outlook
 * @param problem what happens to the messages
 * @param outlook what the full mode does about it; or ""
 * @param active whether the brokers run this risk now
 * @param remedy what removes it without Tidemark; or ""
 * @param cost what the remedy costs; or ""
 */
public record Loss(
        List<String> brokers,
        String kind,
        String cause,
        boolean prevented,
        String text,
        String problem,
        String outlook,
        boolean active,
        String remedy,
        String cost) {

    static final String UNKNOWN = "unknown";
    static final String SKIPS = "skipping-consumers";
    static final String DLEDGER = "dledger-recovery";

    /** Returns the losses of all brokers. Brokers with the same sentences share an entry. */
    static List<Loss> of(List<ReplicaSet> brokers) {
        Map<String, Loss> byText = new LinkedHashMap<>();
        for (ReplicaSet broker : brokers) {
            for (Loss loss : new LossRules(broker).apply()) {
                byText.merge(loss.text + loss.remedy + loss.cost, loss, Loss::join);
            }
        }
        return List.copyOf(byText.values());
    }

    /** Whether a setting or a later release of RocketMQ removes it. */
    boolean hasRemedy() {
        return !remedy.isEmpty() && !kind.equals(DLEDGER);
    }

    private Loss join(Loss same) {
        List<String> both = new ArrayList<>(brokers);
        both.addAll(same.brokers);
        return new Loss(both, kind, cause, prevented, text, problem, outlook, active, remedy, cost);
    }
}
