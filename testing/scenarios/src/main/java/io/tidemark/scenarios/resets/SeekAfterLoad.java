package io.tidemark.scenarios.resets;

import io.tidemark.scenarios.rocketmq.Broker;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Side;
import io.tidemark.scenarios.traffic.Traffic;

/** Applications choose their own offsets with {@code assign} and {@code seek}, shortly after a broker has loaded their groups' resets. */
record SeekAfterLoad(Distribution release) implements ResetScenario {
    private static final long MIDDLE = 100;
    private static final long SOUGHT = 150;
    private static final long END = 200;

    @Override
    public String name() {
        return "seek-after-load-" + release.version();
    }

    @Override
    public String description() {
        return "lite pull jobs seek after a restarted broker has loaded a rewind and a skip of their groups";
    }

    @Override
    public void run(Side side) throws Exception {
        side.setForPlugin("tidemarkAttachTimeoutMillis", 20_000);
        Subscription rewound = Subscription.onNewBroker(side, release);
        Broker broker = rewound.broker;
        Subscription skipped = new Subscription(side, broker, "skipped-" + side.topic(), "skipped-" + side.group());
        resetStopped(rewound, END, MIDDLE);
        resetStopped(skipped, MIDDLE, END);
        broker.stop();
        broker.start();
        side.stage().nameServer().awaitMaster(rewound.topic, broker);

        try (LitePullApplication job = skipped.litePullConsumer()) {
            job.assign(broker);
            job.seek(SOUGHT);
            checkSeek(skipped, job, "as the first request after a loaded skip");
        }
        try (LitePullApplication job = rewound.litePullConsumer()) {
            job.assign(broker);
            job.resume();
            broker.process().await("the job replays", () -> Subscription.missing(job.received(), MIDDLE, END) == 0);
            rewound.awaitAt(broker, END);
        }
        try (LitePullApplication job = rewound.litePullConsumer()) {
            job.assign(broker);
            job.seek(SOUGHT);
            rewound.awaitRegistered(job.client);
            checkSeek(rewound, job, "after another instance has followed a loaded rewind");
        }
    }

    private static void resetStopped(Subscription subscription, long from, long to) throws Exception {
        subscription.fillTo(MIDDLE, END);
        subscription.commit(from);
        subscription.reset(to);
        subscription.awaitAt(subscription.broker, to);
    }

    /** The job receives each queue in order, so the new messages are its last. */
    private static void checkSeek(Subscription subscription, LitePullApplication job, String when) throws Exception {
        job.resume();
        subscription.sendAndAwait(job::received);
        int missing = Subscription.missing(job.received(), SOUGHT, END);
        subscription.expect(
                "a seek %s skips %d of %d messages".formatted(when, missing, (END - SOUGHT) * Traffic.QUEUES),
                missing == 0);
    }
}
