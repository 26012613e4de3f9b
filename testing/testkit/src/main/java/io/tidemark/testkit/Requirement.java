package io.tidemark.testkit;

import io.tidemark.testkit.cluster.InstalledProgram;
import io.tidemark.testkit.cluster.NodeNetwork;
import io.tidemark.testkit.cluster.SteeredClock;
import io.tidemark.testkit.disk.LossyDisks;
import io.tidemark.testkit.disk.SmallDisks;
import io.tidemark.testkit.disk.SystemCallInjection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A capability of the machine that a fault needs. */
public enum Requirement {
    /** A network of its own for each node. */
    NETWORK("root and iproute2, for networks of the nodes' own"),
    /** IPv6 in those networks. */
    IPV6("root, iproute2 and a kernel with IPv6"),
    /** File systems that are mounted and unmounted. */
    MOUNT("root that may mount, for disks that fill up"),
    /** File systems in files, that lose what was not written when the power is cut. */
    LOOP_DEVICE("root that may mount loop devices, e2fsprogs and perl, for disks that lose power"),
    /** System calls that are slowed, or fail. */
    STRACE("root that may trace processes, and strace, to make system calls slow or fail"),
    /** Clocks that jump. */
    FAKETIME("faketime, for clocks that jump"),
    /** Processes that may open few files. */
    PRLIMIT("prlimit of util-linux, to bound open files"),

    /** Another cluster, to compare with. */
    ETCD("etcd on the PATH, to compare with"),
    /** Packets that are dropped between nodes. */
    NFTABLES("root, iproute2 and nftables, to drop packets"),

    /** Connections that are reset. */
    RESET("root, iproute2 and a kernel that can destroy sockets, to reset connections"),

    /** Packets that are held back between nodes. */
    TRAFFIC_CONTROL("root, iproute2, nftables and a kernel with HTB, to hold packets back");

    /** Caches the results, because each probe takes a moment. */
    private static final Map<Requirement, Boolean> TRIED = new ConcurrentHashMap<>();

    private final String what;

    Requirement(String what) {
        this.what = what;
    }

    /** Describes what is needed, and for what. */
    public String what() {
        return what;
    }

    /** Returns whether this machine has the capability and permits its use. */
    public boolean isMet() {
        return TRIED.computeIfAbsent(this, Requirement::isThere);
    }

    private boolean isThere() {
        return switch (this) {
            case NETWORK -> NodeNetwork.isAvailable();
            case IPV6 -> NodeNetwork.hasIpv6();
            case MOUNT -> SmallDisks.isAvailable();
            case LOOP_DEVICE -> isOnPath("mkfs.ext4") && isOnPath("perl") && LossyDisks.isAvailable();
            case STRACE -> isOnPath("strace") && SystemCallInjection.isAvailable();
            case PRLIMIT -> isOnPath("prlimit");
            case ETCD -> isOnPath("etcd");
            case FAKETIME -> SteeredClock.isAvailable();
            case NFTABLES -> NodeNetwork.canBeCut();
            case RESET -> NodeNetwork.canReset();
            case TRAFFIC_CONTROL -> NodeNetwork.canHoldBack();
        };
    }

    /** Returns whether this process runs as root. */
    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    private static boolean isOnPath(String command) {
        return new InstalledProgram(command).isThere();
    }
}
