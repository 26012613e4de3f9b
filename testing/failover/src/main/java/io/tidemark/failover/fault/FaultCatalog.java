package io.tidemark.failover.fault;

import io.tidemark.failover.run.Fault;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All faults, in the order of their numbers. */
public final class FaultCatalog {

    private FaultCatalog() {}

    public static List<Fault> all() {
        return List.of(
                new FollowerKill(),
                new LeaderKill(),
                new AllKill(),
                new Pause(),
                new ShortPause(),
                new MachinePause(),
                new LeaderUnplugged(),
                new Partition(),
                new OneWayCuts(),
                new UnsteadyLinks(),
                new LatePackets(),
                new NodeReturns(),
                new SlowDisk(),
                new HungDisk(),
                new FsyncError(),
                new FullDisk(),
                new PowerCut(true),
                new PublishedCorruption(),
                new TornReplacement(),
                new StorageCorruption(),
                new ClockJump(),
                new WipedNode(),
                new WipedRaft(),
                new SwappedOffsets(),
                new RestoredDirectory(),
                new TwoDown(),
                new LeaderTransfer(),
                new LeaderStop(),
                new MemberExchange(MemberExchange.Mishap.LEADER_DIES),
                new MemberExchange(MemberExchange.Mishap.NODE_CUT_OFF),
                new SnapshotStorm(),
                new NoRoomForSnapshot(),
                new Overload(),
                new OutOfMemory(),
                new MalformedFrames(),
                new HugeRequests(),
                new SlowClients(),
                new ConnectionFlood(),
                new FewOpenFiles(),
                new RequestMischief(),
                new StrandedLeader(),
                new SerializedObjects(),
                new UnauthenticatedAdmin(),
                new MixedFaults(),
                new LateBatch(),
                new RivalClaims(),
                new WatchedChanges(),
                new Ipv6Members(),
                new SilentResolver(),
                new ChangedAddress(),
                new FlippedBits(),
                new VanishedLeader(),
                new VanishedFollower(),
                new ResetConnections(ResetConnections.Followers.ONE),
                new ResetConnections(ResetConnections.Followers.BOTH),
                new SlowReconnect(),
                new SickNode(SickNode.Kind.SLOW),
                new SickNode(SickNode.Kind.HALF_REACHABLE),
                new SickNode(SickNode.Kind.CRASHING),
                new FollowerCatchesUp(false),
                new FollowerCatchesUp(true));
    }

    /** Returns the fault with this id, such as F2, including those that run only by name. */
    public static Optional<Fault> named(String id) {
        return Stream.concat(all().stream(), boundToFail().stream())
                .filter(fault -> fault.id().equalsIgnoreCase(id))
                .findFirst();
    }

    /**
     * Returns the faults that run only by name. Each removes a safeguard that the fault with its number relies on, so clients
     * must see a violation. They prove that the checks can fail.
     */
    public static List<Fault> boundToFail() {
        return List.of(new PowerCut(false));
    }
}
