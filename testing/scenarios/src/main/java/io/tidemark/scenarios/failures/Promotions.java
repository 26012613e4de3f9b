package io.tidemark.scenarios.failures;

import static io.tidemark.scenarios.rocketmq.Distribution.V5_3;
import static io.tidemark.scenarios.rocketmq.Distribution.V5_5;
import static io.tidemark.scenarios.run.Report.requireEqual;
import static io.tidemark.scenarios.safety.Repeats.AS_STOCK;
import static io.tidemark.scenarios.safety.Repeats.NONE;
import static io.tidemark.scenarios.safety.Trial.EARLY;
import static io.tidemark.scenarios.safety.Trial.LATE;
import static io.tidemark.scenarios.safety.Trial.MESSAGES;

import io.tidemark.scenarios.fault.Link;
import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Build;
import io.tidemark.scenarios.run.IdleGroup;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.run.Tidemark;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.ElectionScenario;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.Trial;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** The master is killed, and the controller elects a slave that has one disadvantage. */
final class Promotions {

    private Promotions() {}

    static List<Scenario> all() {
        return List.of(
                new ElectionScenario(
                        "missing-message",
                        "the promoted slave lacks one later message of another topic",
                        NONE,
                        V5_3,
                        Promotions::missingMessage),
                new ElectionScenario(
                        "silent-node",
                        "the Tidemark node that the slave uses is silent during a failover; with delayed messages",
                        NONE,
                        V5_3,
                        Build::current,
                        3,
                        Promotions::silentNode),
                new ElectionScenario(
                        "jar-added",
                        "the jar is added to an existing slave, which is promoted without a second restart",
                        NONE,
                        V5_5,
                        Promotions::jarAdded),
                new ElectionScenario(
                        "reset-once",
                        "a master applies a reset, cannot report that to Tidemark, and is replaced",
                        AS_STOCK,
                        V5_3,
                        Promotions::resetOnce));
    }

    private static Received missingMessage(Trial trial, ElectedPair pair) throws Exception {
        pair.begin(EARLY);
        pair.awaitOffsetCopy();
        trial.advance(pair.master(), LATE);
        pair.replication().cut();
        trial.checkpointUnrelated(pair.master());
        long end = pair.master().admin().logEnd();
        Broker promoted = pair.failOver();
        requireEqual("the slave lacks the message", promoted.admin().logEnd() < end, true);
        return trial.finish(promoted);
    }

    /** The node falls silent before the last commits, so the slave must get them from another node. */
    private static Received silentNode(Trial trial, ElectedPair pair) throws Exception {
        List<Link> links = trial.side().linkToTidemark(pair.second());
        pair.begin(EARLY);
        pair.awaitOffsetCopy();
        links.stream().max(Comparator.comparingLong(Link::deliveredBytes)).ifPresent(Link::cut);
        trial.deliver(pair.master(), 1, 5);
        trial.advance(pair.master(), LATE);
        pair.awaitInSync();
        Broker promoted = pair.failOver();
        trial.group().consumeUpTo(promoted, MESSAGES);
        Trial.awaitDelivered(promoted, 1);
        return trial.finish(promoted);
    }

    private static Received jarAdded(Trial trial, ElectedPair pair) throws Exception {
        Broker slave = pair.second();
        trial.withPlugin(slave::removePlugin);
        pair.begin(EARLY);
        slave.stop();
        trial.withPlugin(slave::installPlugin);
        // The slave is in sync again once it has this message.
        trial.sendUnrelated(pair.master());
        pair.startSlave();
        trial.advance(pair.master(), LATE);
        return trial.finish(pair.failOver());
    }

    /** The stock side resets at the broker, and the plug-in's side in Tidemark. */
    private static Received resetOnce(Trial trial, ElectedPair pair) throws Exception {
        Side side = trial.side();
        Broker master = pair.first();
        List<Link> links = side.linkToTidemark(master);
        pair.begin(EARLY);
        if (side.hasPlugin()) {
            // The master's next write is still in the link when the link is cut.
            links.forEach(link -> link.delay(Duration.ofMillis(400)));
            trial.tidemark().reset(master, side.topic(), side.group(), IdleGroup.allAt(0));
        } else {
            master.admin().resetByTime(side.topic(), side.group(), 1);
        }
        Tidemark.awaitValue(
                "the master's offsets", () -> master.admin().offsets(side.topic(), side.group()), IdleGroup.allAt(0));
        links.forEach(Link::cut);
        trial.group().consumeUpTo(master, LATE);
        Tidemark.awaitValue(
                "the slave's offsets",
                () -> pair.slave().admin().offsets(side.topic(), side.group()),
                IdleGroup.allAt(LATE));
        return trial.finish(pair.failOver());
    }
}
