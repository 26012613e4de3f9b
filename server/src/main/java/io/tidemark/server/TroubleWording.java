package io.tidemark.server;

import io.tidemark.advice.SplitCluster;
import io.tidemark.core.protocol.WarningCode;
import io.tidemark.core.text.Words;
import io.tidemark.core.version.Releases;
import io.tidemark.raft.start.Trouble;

/** Words the store's warnings for operators, each with its cause and its remedy. */
public final class TroubleWording {

    private TroubleWording() {}

    public static String line(Trouble trouble) {
        if (trouble instanceof Trouble.LogDiskFull full) {
            return "the log's disk has less than logFreeBytesMin=" + full.reserveBytes() + " bytes free at "
                    + full.directory() + ", nothing was proposed; free some space" + WarningCode.LOG_FULL.suffix();
        } else if (trouble instanceof Trouble.LogDiskFilling filling) {
            return "the log's disk is filling up: " + (filling.freeBytes() >> 20) + " MiB are free at "
                    + filling.directory() + ". Below logFreeBytesMin=" + filling.reserveBytes()
                    + " bytes, this node cannot lead; free some space";
        } else if (trouble instanceof Trouble.LogStalled stalled) {
            return "a write to the log is stalled: check the disk of directory=" + stalled.directory()
                    + WarningCode.LOG_STALLED.suffix();
        } else if (trouble instanceof Trouble.FollowersStalled stalled) {
            return "followers " + stalled.nodeIds() + " are behind and have made no progress for over "
                    + stalled.seconds() + " s: check that they are running and reachable, and read their logs"
                    + WarningCode.FOLLOWERS_STALLED.suffix(stalled.nodeIds());
        } else if (trouble instanceof Trouble.LateFile late) {
            return late.file() + " is replaced more than " + late.tolerance().toSeconds()
                    + " s late, because the disk or the CPU cannot write it every flushConsumerOffsetInterval="
                    + late.interval().toMillis()
                    + " ms; no commit is at risk; give the node a faster disk or more CPU time, or raise that setting";
        } else if (trouble instanceof Trouble.WrongClock clock) {
            return "this node's clock is " + Words.duration(Math.abs(clock.aheadMillis()) + 500)
                    + (clock.aheadMillis() > 0 ? " ahead of" : " behind")
                    + (clock.outvoted() ? " the other nodes', so it uses theirs" : " the other node's")
                    + "; synchronize the hosts' clocks";
        } else if (trouble instanceof Trouble.OldPeer old) {
            return Releases.nodeTooOld("node=" + old.nodeId());
        } else if (trouble instanceof Trouble.LoopbackName name) {
            return name.host() + " resolves to the loopback address " + name.address() + " on this host, so "
                    + name.remoteNodeIds() + " cannot reach the Raft port. Correct /etc/hosts, or set"
                    + " raftListenAddress to an address of this host, or to 0.0.0.0";
        } else if (trouble instanceof Trouble.Split split) {
            return SplitCluster.warning(split.nodeIds());
        } else if (trouble instanceof Trouble.NoMember node) {
            return node.byLeader() ? unknownToLeader(node) : outsideOwnConfiguration(node);
        } else if (trouble instanceof Trouble.NoCluster) {
            return "its data directory is empty, and it has found no cluster. For a new cluster, run: tidemark cluster"
                    + " form --execute. If all nodes lost their data, restore a backup instead (tidemark restore)"
                    + WarningCode.NO_CLUSTER.suffix();
        } else if (trouble instanceof Trouble.NoLeader none) {
            return none.why() + ", and its cluster has no leader: " + none.responses()
                    + ". Start the other nodes or, if a majority has lost its data, see tidemark recover";
        } else if (trouble instanceof Trouble.VoterWithoutData voter) {
            return voter.loss() + ", but it is a voter of clusterId=" + voter.clusterId()
                    + " and must not vote without its data. Run: tidemark member replace " + voter.nodeId()
                    + " --execute";
        }
        throw new IllegalArgumentException("no wording for " + trouble);
    }

    private static String unknownToLeader(Trouble.NoMember node) {
        if (!node.formerAddress().isEmpty()) {
            return addressChange(node) + ", and the leader does not know the new address. Run: "
                    + command("update", node);
        }
        return "the leader reports that this node is not a member of its cluster: add it (" + command("add", node)
                + "), or stop it if it was removed"
                + (node.keptAddress() || node.configuration().isEmpty()
                        ? ""
                        : ". If only its address changed, run: " + command("update", node));
    }

    private static String outsideOwnConfiguration(Trouble.NoMember node) {
        if (node.keptAddress()) {
            return "this node was removed from its cluster according to its latest configuration, and no leader responds";
        }
        String cause = node.formerAddress().isEmpty()
                ? "this node's address " + node.address() + " is not in its latest configuration "
                        + node.configuration() + ", so either its address changed or it was removed"
                : addressChange(node);
        return cause
                + ". Its data is intact, but no leader responds. If a majority of the voters kept their addresses, start them and run: "
                + command("update", node) + ". Otherwise follow docs/operating/addresses.md#change-addresses";
    }

    private static String addressChange(Trouble.NoMember node) {
        return "this node's address changed from " + node.formerAddress() + " to " + node.address();
    }

    private static String command(String verb, Trouble.NoMember node) {
        return "tidemark member " + verb + " " + node.nodeId() + "=" + node.address() + " --execute";
    }
}
