package io.tidemark.broker.host.dledger;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.host.hook.Hooks;
import io.tidemark.broker.host.log.RocketMqLog;
import io.tidemark.broker.host.log.WriteBarrier;
import io.tidemark.broker.host.release.Symbol;
import io.tidemark.broker.host.remoting.StockProcessor;
import io.tidemark.broker.sync.Sleeper;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.rocketmq.broker.BrokerController;

/**
 * Leaves the revive offsets out of the table that DLedger's followers copy, unless this member leads a majority. Otherwise they may have
 * passed POP retries that no successor has. A follower then keeps those of its last copy. Thread-safe.
 */
public final class FollowerCopies {
    private static final int GET_ALL_CONSUMER_OFFSET = 43;

    /** A follower waits 3 s for its copy. */
    private static final Duration MAJORITY_WAIT = Duration.ofMillis(500);

    /** Matches a row with the comma after it, or with the one before it if it is the last. The table is not valid JSON. */
    private static final Pattern REVIVE_ROW = Pattern.compile(
            String.format("%1$s,|,?%1$s(?=\\})", "\"rmq_sys_REVIVE_LOG_[^\"]*@CID_RMQ_SYS_REVIVE_GROUP\":\\{[^}]*\\}"));

    private final BooleanSupplier isLeader;
    private final WriteBarrier barrier;
    private final Duration wait;

    FollowerCopies(BooleanSupplier isLeader, WriteBarrier barrier, Duration wait) {
        this.isLeader = isLeader;
        this.barrier = barrier;
        this.wait = wait;
    }

    /** Does nothing without DLedger. */
    public static void install(BrokerController controller, RocketMqLog log, Hooks hooks) {
        Object state = log.dledgerState();
        if (state == null) {
            return;
        }

        FollowerCopies copies = new FollowerCopies(() -> Symbol.LEADS.isTrue(state), log.writeBarrier(), MAJORITY_WAIT);
        for (StockProcessor stock : StockProcessor.of(controller, GET_ALL_CONSUMER_OFFSET)) {
            stock.edit(hooks, response -> response.setBody(copies.safeCopy(response.getBody())));
        }
    }

    /** @param table what the broker has just encoded */
    byte[] safeCopy(byte[] table) {
        if (awaitMajority()) {
            return table;
        }
        // A store has a row for each name that its cluster has had.
        String rest = new String(table, UTF_8);
        for (Matcher row = REVIVE_ROW.matcher(rest); row.find(); row.reset(rest)) {
            rest = row.replaceFirst("");
        }
        return rest.getBytes(UTF_8);
    }

    private boolean awaitMajority() {
        BooleanSupplier isCommitted = barrier.place();
        Sleeper.await(() -> !isLeader.getAsBoolean() || isCommitted.getAsBoolean(), wait.toNanos());
        return isCommitted.getAsBoolean() && isLeader.getAsBoolean();
    }
}
