package io.tidemark.scenarios.progress;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.safety.ElectedPair;
import io.tidemark.scenarios.safety.ElectionScenario;
import io.tidemark.scenarios.safety.Received;
import io.tidemark.scenarios.safety.Repeats;
import io.tidemark.scenarios.safety.Trial;
import io.tidemark.scenarios.traffic.Traffic;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.apache.rocketmq.common.message.MessageDecoder;
import org.apache.rocketmq.remoting.protocol.RemotingCommand;
import org.apache.rocketmq.remoting.protocol.ResponseCode;

/** A POP request waits at a master during a planned election. That broker must not answer it with its successor's messages. */
final class WaitingPop {

    private static final Duration WAIT = Duration.ofSeconds(15);

    private WaitingPop() {}

    static Scenario scenario() {
        return new ElectionScenario(
                "waiting-pop",
                "a POP request waits during a planned election",
                Repeats.NONE,
                Distribution.V5_5_1,
                WaitingPop::run);
    }

    private static Received run(Trial trial, ElectedPair pair) throws Exception {
        List.of(pair.first(), pair.second()).forEach(ProgressScenario::enableTimers);
        String topic = "popped-" + trial.side().name();
        String group = trial.side().group();
        pair.beginAlone(0);
        pair.master().admin().createTopic(topic, 1);
        pair.startSlave();
        pair.slave().admin().createTopic(topic, 1);
        trial.side().meet();
        FutureTask<RemotingCommand> waiting =
                new FutureTask<>(() -> pair.first().admin().sendPop(topic, group, Duration.ofMinutes(10), WAIT));
        new Thread(waiting, "waiting-pop").start();
        pair.first()
                .process()
                .await(
                        "the POP arrives",
                        () -> !pair.first().admin().offsets(topic, group).isEmpty());

        Broker next = pair.elect();
        trial.withPlugin(() -> {
            pair.rejoin();
            trial.report().fault("the request still waits at the deposed master", !waiting.isDone());
        });
        next.admin().send(topic, 0, Map.of(), "0".getBytes(US_ASCII));

        List<Long> received = new ArrayList<>(Uncopied.pop(next, topic, group, List.of(0L)));
        if (waiting.get().getCode() == ResponseCode.SUCCESS) {
            MessageDecoder.decodes(ByteBuffer.wrap(waiting.get().getBody()))
                    .forEach(message -> received.add(Traffic.idOf(message)));
        }
        return new Received(List.of(0L), received);
    }
}
