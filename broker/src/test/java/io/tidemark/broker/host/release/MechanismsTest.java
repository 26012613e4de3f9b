package io.tidemark.broker.host.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** The scenarios "releases" and "renamed-symbols" do the same on real brokers. */
class MechanismsTest {
    @Test
    void theReleaseThatThePluginIsCompiledAgainstLacksNothing() throws IOException {
        assertThat(new Mechanisms(RocketMqVersion.current(), false))
                .hasToString("[survivors, delay levels, POP retries, timers, lag, offsets]");
        assertThat(new Mechanisms(RocketMqVersion.current(), true))
                .hasToString("[DLedger, queue repair, delay levels, POP retries, timers, lag, offsets]");
    }

    @Test
    void anEssentialMemberThatItsReleaseShouldHaveTurnsAllOff() throws IOException {
        Mechanisms mechanisms = new Mechanisms(new RocketMqVersion("V4_9_7"), false);

        assertThat(Mechanism.values()).noneMatch(mechanisms::isOn);
        assertThat(mechanisms.defect())
                .isEqualTo(
                        "RocketMQ 4.9.7 lacks DefaultMessageStore.getScheduleMessageService(), so the plug-in is off.");
    }
}
