package io.tidemark.broker.host.requests;

import io.tidemark.broker.host.remoting.Exchange;
import io.tidemark.broker.host.remoting.StockProcessor;
import io.tidemark.broker.survivor.Correction;
import io.tidemark.broker.survivor.Position;
import io.tidemark.broker.sync.Replicator;
import org.apache.rocketmq.broker.BrokerController;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.RequestCode;
import org.jspecify.annotations.Nullable;

/** The one wrapper of pulls. It reads a pull's fields once, and only while survivors or resets need them. Thread-safe. */
public final class PullHook {
    static final int FLAG_COMMIT = 0x1;

    private final @Nullable SurvivorHooks survivors;
    private final ResetHooks resets;

    public PullHook(@Nullable SurvivorHooks survivors, ResetHooks resets) {
        this.survivors = survivors;
        this.resets = resets;
    }

    public void install(BrokerController controller, Replicator replicator) {
        for (int code : new int[] {RequestCode.PULL_MESSAGE, RequestCode.LITE_PULL_MESSAGE}) {
            for (StockProcessor stock : StockProcessor.of(controller, code)) {
                if (!stock.isFallback) {
                    stock.wrap(Exchange.wrapper(stock, replicator, this::pull));
                }
            }
        }
    }

    private @Nullable RemotingCommand pull(Exchange exchange) throws Exception {
        SurvivorHooks watching = survivors == null || survivors.isIdle() ? null : survivors;
        Position position = watching == null && resets.isIdle() ? null : exchange.position();
        if (position == null) {
            return exchange.process();
        }
        long offset = exchange.number("queueOffset");
        long flags = exchange.number("sysFlag");
        if (offset < 0 || flags < 0) {
            return exchange.process();
        }
        Correction redirect = watching == null ? null : watching.correct(exchange, position, offset, flags);
        return watching != null && redirect != null
                ? watching.redirect(exchange, position, redirect)
                : resets.pull(exchange, position, offset, flags);
    }
}
