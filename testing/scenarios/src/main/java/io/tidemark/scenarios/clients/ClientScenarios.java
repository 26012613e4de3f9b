package io.tidemark.scenarios.clients;

import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.rocketmq.Proxy;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.traffic.Protocol;
import java.util.List;
import java.util.OptionalInt;

/** The list of the scenarios for further clients. */
public final class ClientScenarios {
    private ClientScenarios() {}

    /** Returns the scenarios in the order in which they run. */
    public static List<Scenario> all() {
        return List.of(
                new JavaClientRestart("orderly", "orderly push consumer", Protocol.ORDERLY, OptionalInt.of(10)),
                new JavaClientRestart("lite-pull", "lite pull consumer", Protocol.LITE_PULL, OptionalInt.empty()),
                new JavaClientRestart(
                        "lite-pull-tuned",
                        "lite pull consumer that commits each poll",
                        Protocol.LITE_PULL_TUNED,
                        OptionalInt.of(10)),
                new NodeClientRestart(),
                new StalledBehindProxy(),
                new FailoverBehindProxy(Proxy.DEFAULT_ROUTE_SECONDS),
                new FailoverBehindProxy(1),
                new QuickUndo(Distribution.V5_3, true),
                new QuickUndo(Distribution.V5_5_1, false),
                new QuickUndo(Distribution.V4_9, false),
                new ResetAtStart(Distribution.V5_3, true),
                new ResetAtStart(Distribution.V5_5_1, false),
                new ResetAtStart(Distribution.V4_9, false));
    }
}
