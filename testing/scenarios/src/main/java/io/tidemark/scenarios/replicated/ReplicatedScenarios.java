package io.tidemark.scenarios.replicated;

import io.tidemark.scenarios.dledger.CrashAmidTimers;
import io.tidemark.scenarios.dledger.CrashedMember;
import io.tidemark.scenarios.dledger.DamagedLeader;
import io.tidemark.scenarios.dledger.ManualRepair;
import io.tidemark.scenarios.dledger.OddQueues;
import io.tidemark.scenarios.dledger.ShiftedQueues;
import io.tidemark.scenarios.rocketmq.Distribution;
import io.tidemark.scenarios.run.Scenario;
import io.tidemark.scenarios.switchovers.ControllerSwitchOver;
import io.tidemark.scenarios.switchovers.DLedgerSwitchOver;
import io.tidemark.scenarios.switchovers.LaggingSlave;
import io.tidemark.scenarios.switchovers.MasterReturn;
import io.tidemark.scenarios.switchovers.SwitchOverDuringOutage;
import io.tidemark.scenarios.traffic.Workload;
import java.util.ArrayList;
import java.util.List;

/** The list of the scenarios with replicated brokers. */
public final class ReplicatedScenarios {
    private ReplicatedScenarios() {}

    /** Returns the scenarios in the order in which they run. */
    public static List<Scenario> all() {
        List<Scenario> all = new ArrayList<>(List.of(
                new ControllerSwitchOver(Workload.PLAIN),
                new MasterReturn(false),
                new MasterReturn(true),
                new DLedgerSwitchOver(Distribution.V5_3, Workload.PLAIN),
                new DLedgerSwitchOver(Distribution.V4_9, Workload.PLAIN),
                new ShiftedQueues(),
                new CrashedMember(Distribution.V4_9),
                new CrashedMember(Distribution.V5_3),
                new CrashedMember(Distribution.V5_5_1),
                new CrashAmidTimers(true),
                new CrashAmidTimers(false),
                new DamagedLeader(Distribution.V5_3),
                new DamagedLeader(Distribution.V5_5_1),
                new ManualRepair(Distribution.V5_3, false),
                new ManualRepair(Distribution.V5_5_1, false),
                new ManualRepair(Distribution.V5_5_1, true),
                new LaggingSlave(LaggingSlave.Variant.MANUAL),
                new LaggingSlave(LaggingSlave.Variant.GROWN),
                new LaggingSlave(LaggingSlave.Variant.DETACHED),
                new SwitchOverDuringOutage()));
        all.addAll(OddQueues.all());
        return all;
    }

    /** Returns the switch-overs with delayed messages, which {@link #all} does not include. */
    public static List<Scenario> delayed() {
        return List.of(
                new ControllerSwitchOver(Workload.DELAYED),
                new DLedgerSwitchOver(Distribution.V5_3, Workload.DELAYED),
                new DLedgerSwitchOver(Distribution.V4_9, Workload.DELAYED));
    }
}
