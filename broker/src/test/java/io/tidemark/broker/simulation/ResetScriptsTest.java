package io.tidemark.broker.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Resets that have gone wrong, as scripts of the {@link ResetSimulation}. Each is played with all ways to deliver a reset. */
class ResetScriptsTest {
    enum Case {
        A_STUCK_GROUPS_SKIP_OUTLASTS_A_RESTART(
                ResetSetup.Bug.EARLY_COMMIT_COUNTS,
                "NONE SERVER_SIDE PUSH 0: START_CONSUMER, BLOCK, PRODUCE 60, PASS 50, RESET 100, PASS 30, STOP_BROKER,"
                        + " TIDEMARK_DOWN, START_BROKER, PASS 60, TIDEMARK_UP"),
        A_REPLAY_ON_THE_SLAVE_IS_NOT_REPEATED(
                ResetSetup.Bug.SLAVE_KEEPS_HOLD,
                "MANUAL SERVER_SIDE PUSH 0: RESET 25, PASS 100, STOP_BROKER, PASS 50, START_CONSUMER, PASS 200"),
        A_SEEK_AFTER_A_LOAD_STANDS(
                ResetSetup.Bug.SEEK_UNSEEN,
                "NONE SERVER_SIDE SEEKING 0: RESET 75, PASS 30, STOP_BROKER, START_BROKER, PASS 30, START_CONSUMER 2"),
        MANY_PAUSES_RAISE_NO_ALARM(ResetSetup.Bug.PAUSES_UNKNOWN, "NONE V4_9 PUSH 7: START_CONSUMER 1, RESET 45"),
        A_LITE_PULL_GROUP_RESTARTS_DURING_ITS_REPLAY(
                ResetSetup.Bug.OLD_COMMIT_COUNTS,
                "NONE SERVER_SIDE LITE_PULL 0: START_CONSUMER, PASS 150, RESET 25, PASS 8, START_CONSUMER"),
        A_LATE_REQUEST_LEAVES_A_LATER_RESET(
                ResetSetup.Bug.NONE,
                "MANUAL V4_9 PUSH 7: START_CONSUMER 4, RESET 15, START_CONSUMER 7, PRODUCE 15, RESET 80, STOP_CONSUMER 1"),
        A_QUEUE_MOVES_SEVERAL_TIMES_BETWEEN_PAUSES(
                ResetSetup.Bug.NONE,
                "CONTROLLER CLIENT_SIDE PUSH 7: START_CONSUMER 9, START_CONSUMER 0, RESET 75, PASS 62, RECONNECT 7, PASS 248, START_CONSUMER 1"),
        A_LITE_PULL_GROUP_IS_RESET_TWICE(
                ResetSetup.Bug.NONE,
                "NONE CLIENT_SIDE LITE_PULL 0: START_CONSUMER 1, RESET_BY_TOOL 25, RESET 30, PASS 6, START_CONSUMER 9"),
        A_LITE_PULL_GROUPS_REPLAY_IS_CALLED_OFF(
                ResetSetup.Bug.NONE,
                "NONE CLIENT_SIDE LITE_PULL 0: START_CONSUMER 2, PASS 80, RESET_BY_TOOL 15, PASS 5, RESET 100, PASS 70, START_CONSUMER 5"),
        A_LITE_PULL_CONSUMER_FOLLOWS_ON_A_NEW_CONNECTION(
                ResetSetup.Bug.NONE,
                "NONE V4_9 LITE_PULL 7: START_CONSUMER 9, PASS 169, RESET 75, PASS 3, RECONNECT 7"),
        A_COMMIT_BEFORE_A_REQUEST_DOES_NOT_HANDLE_IT(
                ResetSetup.Bug.NONE,
                "CONTROLLER V4_9 PUSH 7: START_CONSUMER 1, RESET 10, STOP_BROKER, PROMOTE, PASS 79, KILL_BROKER"),
        TWO_LITE_PULL_CONSUMERS_HAVE_THE_QUEUE(
                ResetSetup.Bug.NONE,
                "NONE CLIENT_SIDE LITE_PULL 0: START_CONSUMER 9, PASS 54, START_CONSUMER, RESET 10, PASS 58, STOP_BROKER, START_CONSUMER 8"),
        A_JOB_OUTLIVES_ITS_BROKER(
                ResetSetup.Bug.NONE, "NONE V4_9 SEEKING 0: START_CONSUMER 8, PASS 22, STOP_BROKER, RESET 15"),
        A_POP_GROUP_IS_RESET_DURING_A_FAILOVER(
                ResetSetup.Bug.NONE,
                "CONTROLLER SERVER_SIDE POP 0: START_CONSUMER, PASS 50, KILL_BROKER, RESET 25, PROMOTE, PASS 50"),
        A_STUCK_PUSH_GROUP_CHANGES_TO_POP(
                ResetSetup.Bug.NONE,
                "NONE SERVER_SIDE PUSH 0: START_CONSUMER, BLOCK, PRODUCE 60, PASS 50, RESET 100, PASS 60, SWITCH 3, PRODUCE 20, PASS 400"),
        A_SLOW_LITE_PULL_GROUP_IS_SKIPPED_TO_THE_END(
                ResetSetup.Bug.NONE,
                "NONE SERVER_SIDE LITE_PULL 0: START_CONSUMER, SLOW_DOWN, PRODUCE 60, PASS 50, RESET 100, PASS 100, UNBLOCK, PASS 500"),
        A_SLOW_LITE_PULL_GROUP_IS_REWOUND_TWICE(
                ResetSetup.Bug.NONE,
                "NONE SERVER_SIDE LITE_PULL 0: START_CONSUMER, PASS 150, SLOW_DOWN, RESET 75, PASS 50, RESET_BY_TOOL 25, PASS 9, UNBLOCK, PASS 500"),
        A_CONSUMER_IGNORES_A_RESET_THAT_ANOTHER_HAS_FOLLOWED(
                ResetSetup.Bug.NONE,
                "CONTROLLER CLIENT_SIDE LITE_PULL 0: SWITCH 7, START_CONSUMER 6, RESET 55, PASS 182, START_CONSUMER 8, KILL_BROKER 9"),
        A_CONSUMER_READS_UP_TO_THE_TARGET_AND_RECONNECTS(
                ResetSetup.Bug.NONE, "CONTROLLER CLIENT_SIDE LITE_PULL 0: SWITCH 7, RESET 100, PASS 131, RECONNECT 9"),
        A_CONSUMER_WITHOUT_A_HEARTBEAT_OVERWRITES_A_REPLAY(
                ResetSetup.Bug.NONE,
                "NONE CLIENT_SIDE LITE_PULL 0: START_CONSUMER 7, PASS 30, STOP_BROKER, START_BROKER, RESET 25, START_CONSUMER, PASS 6, STOP_CONSUMER"),
        A_QUEUE_MOVES_DURING_THE_PAUSE_OF_A_SECOND_REQUEST(
                ResetSetup.Bug.NONE,
                "MANUAL V4_9 PUSH 0: START_CONSUMER 7, PASS 162, RESET 100, PASS 70, RESET_BY_TOOL 5, PASS 43, START_CONSUMER 2"),
        A_CONSUMER_IGNORES_A_SKIP_WHILE_ITS_BROKER_RESTARTS(
                ResetSetup.Bug.NONE,
                "NONE CLIENT_SIDE IGNORING 0: START_CONSUMER 7, PASS 66, BLOCK 1, PRODUCE 30, PASS 221, RESET 65, PASS 10, STOP_BROKER, START_BROKER, PASS 33"),
        TWO_CONSUMERS_HAVE_THE_QUEUE_BEFORE_THE_LOAD(
                ResetSetup.Bug.NONE,
                "NONE CLIENT_SIDE IGNORING 0: START_CONSUMER 5, START_CONSUMER 2, PASS 4, RESET 90, PASS 190, RECONNECT 2, STOP_BROKER,"
                        + " PASS 23, TIDEMARK_DOWN, START_BROKER, PASS 57"),
        A_RESET_TO_THE_SAME_OFFSET_WAITS_FOR_A_MASTER(
                ResetSetup.Bug.NONE, "MANUAL CLIENT_SIDE PUSH 0: KILL_BROKER, RESET 50, SWITCH 2, PASS 163"),
        A_POP_GROUP_GETS_THE_FILES_OFFSET_DURING_ITS_REPLAY(
                ResetSetup.Bug.NONE,
                "NONE CLIENT_SIDE POP 0: START_CONSUMER, RESET 25, PASS 7, KILL_BROKER, TIDEMARK_DOWN, START_BROKER, PASS 53"),
        THE_SLOWER_OF_TWO_LITE_PULL_CONSUMERS_KEEPS_THE_QUEUE(
                ResetSetup.Bug.NONE,
                "NONE SERVER_SIDE LITE_PULL 0: START_CONSUMER 7, PASS 62, START_CONSUMER 4, PASS 8, RESET 20, PASS 68, RECONNECT 6"),
        A_THIRD_RESET_FOLLOWS_THE_SAME_REQUEST_OF_TWO_MASTERS(
                ResetSetup.Bug.NONE,
                "CONTROLLER CLIENT_SIDE PUSH 7: SWITCH 1, RESET 15, PASS 5, STOP_BROKER, START_BROKER, PASS 5, RESET 15, PASS 45, RESET 40"),
        A_CONSUMER_STARTS_ON_A_SLAVE_AT_ONCE(
                ResetSetup.Bug.NONE,
                "MANUAL SERVER_SIDE PUSH 0: PASS 2, RESET 80, SWITCH 0, PASS 4, STOP_BROKER, PASS 3, START_CONSUMER 2, START_CONSUMER 9, PASS 129"),
        A_JOB_READS_ON_A_SLAVE_UP_TO_THE_TARGET(
                ResetSetup.Bug.NONE, "MANUAL V4_9 SEEKING 7: RESET 90, PASS 26, START_CONSUMER 5, PREFER_SLAVE"),
        A_CONSUMER_IGNORES_A_TOOLS_SKIP_AT_ONCE(
                ResetSetup.Bug.NONE, "CONTROLLER CLIENT_SIDE IGNORING 0: START_CONSUMER, RESET_BY_TOOL 60"),
        A_CONSUMER_PASSES_THE_TARGET_BEFORE_ITS_HEARTBEAT(
                ResetSetup.Bug.NONE,
                "CONTROLLER V4_9 IGNORING 0: START_CONSUMER 8, STOP_BROKER, PASS 42, SLOW_DOWN 8, START_BROKER, PASS 406, STOP_BROKER, RESET 95"),
        A_CONSUMER_PASSES_THE_TARGET_ON_A_NEW_CONNECTION(
                ResetSetup.Bug.NONE,
                "MANUAL V4_9 PUSH 7: START_CONSUMER 3, PASS 5, BLOCK 1, PRODUCE 30, PRODUCE 7, PASS 319, RESET_BY_TOOL 40, PASS 16, RECONNECT 3"),
        A_LITE_PULL_CONSUMER_HAS_BOTH_SKIPS_TARGETS_IN_ITS_CACHE(
                ResetSetup.Bug.NONE,
                "NONE CLIENT_SIDE LITE_PULL 0: START_CONSUMER 3, RESET 55, PASS 6, RESET 90, PASS 203, STOP_CONSUMER 7"),
        TWO_MASTERS_SEND_THE_SAME_REQUEST(
                ResetSetup.Bug.NONE,
                "NONE V4_9 PUSH 7: START_CONSUMER, RESET 25, PASS 70, STOP_BROKER, PASS 7, START_BROKER, PASS 136, RESET 40"),
        A_JOB_SEEKS_AFTER_ITS_FIRST_PULL(
                ResetSetup.Bug.NONE, "NONE SERVER_SIDE LATE_SEEKING 0: RESET 20, PASS 50, START_CONSUMER 8"),
        A_TOLD_CONSUMER_REPLAYS_FROM_THE_SLAVE(
                ResetSetup.Bug.NONE, "MANUAL V4_9 ORDERLY 0: START_CONSUMER 5, RESET 40, PREFER_SLAVE 5"),
        A_CONSUMER_READS_ALL_THAT_IT_WAS_TO_SKIP(
                ResetSetup.Bug.NONE,
                "NONE CLIENT_SIDE IGNORING 7: PRODUCE 30, RESET 10, PASS 1, RESET 100, START_CONSUMER 2");

        /** The defect with which the script fails as it is written. */
        final ResetSetup.Bug bug;

        final String text;

        Case(ResetSetup.Bug bug, String text) {
            this.bug = bug;
            this.text = text;
        }
    }

    @ParameterizedTest
    @EnumSource
    void theResetIsFollowedOnceOrReported(Case example) {
        ResetScript written = ResetScript.parse(example.text);
        ResetSetup setup = written.setup();
        for (ResetSetup.Release release : ResetSetup.Release.values()) {
            if (release == ResetSetup.Release.V4_9 && setup.kind().pops()) {
                continue;
            }
            ResetScript script = new ResetScript(
                    new ResetSetup(setup.replication(), release, setup.kind(), setup.otherPauses(), setup.bug()),
                    written.steps());
            assertThat(script.failure()).as(script::describe).isEmpty();
        }
        assertThat(written.with(example.bug).failure().isPresent()).isEqualTo(example.bug != ResetSetup.Bug.NONE);
    }
}
