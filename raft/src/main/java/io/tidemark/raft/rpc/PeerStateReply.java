package io.tidemark.raft.rpc;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.core.offset.FormatLevel;
import io.tidemark.core.version.Releases;
import java.util.Collection;
import java.util.stream.Collectors;

/** A node's state: its name, addresses, role and applied index. */
public final class PeerStateReply {

    private String groupId = "";
    private String nodeId = "";
    private String raftAddress = "";
    private String clientAddress = "";
    private long appliedIndex;

    /** Whether the node lacks an election timer. The name is part of the wire format. */
    private boolean startedAsLearner;

    private String role = "";
    private long term;
    private String troubles = "";

    private int formatLevelMax = FormatLevel.OLDEST;

    private int formatLevel = FormatLevel.OLDEST;

    private String lastAddress = "";

    private long clockMillis;

    private long commitPositionsMax;

    private long tableBytesMax;
    private long lostLeaderTerm;
    private long lastLogTerm;
    private long lastLogIndex;

    /** Release 0.8.0 does not send this field and those after it. */
    private long uptimeMillis;

    private long pausedMillis;

    /** The Raft addresses to which the node's last attempt to connect has failed, one line each. */
    private String unreachable = "";

    private String handovers = "";
    private boolean logUnwritable;
    private String version = "";

    /** For {@link MessageSerializer}. */
    PeerStateReply() {}

    /**
     * Creates a response.
     *
     * @param groupId the node's own group, whichever group the request named
     * @param nodeId its name
     * @param raftAddress its Raft address according to its own settings, host:port
     * @param clientAddress host:port
     * @param appliedIndex its last applied index, of any entry type
     * @param lacksElectionTimer whether it cannot stand for election until a new term begins in which it is a voter
     * @param role its Raft role
     * @param term the term of its last known leader
     * @param troubles its active warnings, one line each
     * @param formatLevelMax the highest format level that its build supports
     * @param formatLevel the format level of its table
     */
    public PeerStateReply(
            String groupId,
            String nodeId,
            String raftAddress,
            String clientAddress,
            long appliedIndex,
            boolean lacksElectionTimer,
            String role,
            long term,
            String troubles,
            int formatLevelMax,
            int formatLevel) {
        this.groupId = groupId;
        this.nodeId = nodeId;
        this.raftAddress = raftAddress;
        this.clientAddress = clientAddress;
        this.appliedIndex = appliedIndex;
        this.startedAsLearner = lacksElectionTimer;
        this.role = role;
        this.term = term;
        this.troubles = troubles;
        this.formatLevelMax = formatLevelMax;
        this.formatLevel = formatLevel;
    }

    /** Sets {@link #lastAddress}, and returns this response. */
    public PeerStateReply withLastAddress(String address) {
        lastAddress = address;
        return this;
    }

    /** Returns the Raft address at which the node was last a member, or "" if it does not know. */
    public String lastAddress() {
        return lastAddress;
    }

    /** Sets {@link #clockMillis}, and returns this response. */
    public PeerStateReply withClock(long millis) {
        clockMillis = millis;
        return this;
    }

    /** Returns the time by the node's own clock, in milliseconds since the epoch. */
    public long clockMillis() {
        return clockMillis;
    }

    /** Sets {@link #commitPositionsMax} and {@link #tableBytesMax}, and returns this response. */
    public PeerStateReply withTableLimits(long positions, long bytes) {
        commitPositionsMax = positions;
        tableBytesMax = bytes;
        return this;
    }

    /** Returns the number of positions up to which the node lets commits fill the table. */
    public long commitPositionsMax() {
        return commitPositionsMax;
    }

    /** Returns the heap that the node's table may use. */
    public long tableBytesMax() {
        return tableBytesMax;
    }

    /** Sets {@link #lostLeaderTerm}, {@link #lastLogTerm} and {@link #lastLogIndex}, and returns this response. */
    public PeerStateReply withLostLeader(long ofTerm, long entryTerm, long entryIndex) {
        lostLeaderTerm = ofTerm;
        lastLogTerm = entryTerm;
        lastLogIndex = entryIndex;
        return this;
    }

    /** Returns the term of the leader whose connection to the node has closed, or 0 if it is open or that is unknown. */
    public long lostLeaderTerm() {
        return lostLeaderTerm;
    }

    /** Returns the term of the node's last log entry when it lost the leader. */
    public long lastLogTerm() {
        return lastLogTerm;
    }

    /** Returns the index of that entry. */
    public long lastLogIndex() {
        return lastLogIndex;
    }

    /** Sets what tells a leader whether the node could succeed it, and returns this response. */
    public PeerStateReply withFitness(long uptime, long paused, Collection<Endpoint> notReached, String strikes) {
        uptimeMillis = uptime;
        pausedMillis = paused;
        unreachable = notReached.stream().map(Endpoint::toString).collect(Collectors.joining("\n"));
        handovers = strikes;
        return this;
    }

    /** Returns for how long the node has run, or 0 if that is unknown. */
    public long uptimeMillis() {
        return uptimeMillis;
    }

    /** Returns for how long the node's process was paused within the last 10 s, without its longest pause. */
    public long pausedMillis() {
        return pausedMillis;
    }

    /** Whether the node's last attempt to connect to a member has failed. */
    public boolean cannotReach(PeerId member) {
        return unreachable.lines().anyMatch(member.getEndpoint().toString()::equals);
    }

    /**
     * Returns the strikes that the node has given for automatic handovers. Each line has a voter's address, its number of
     * strikes, and the age of the last in milliseconds, separated by spaces.
     */
    public String handovers() {
        return handovers;
    }

    /** Sets {@link #isLogUnwritable}, and returns this response. */
    public PeerStateReply withLogUnwritable(boolean unwritable) {
        logUnwritable = unwritable;
        return this;
    }

    /** Whether the node has reported that its log is full or stalled. */
    public boolean isLogUnwritable() {
        return logUnwritable;
    }

    /** Sets the node's release, and returns this response. */
    public PeerStateReply withVersion(String release) {
        version = release;
        return this;
    }

    /** Whether this build can run beside the node. Release 0.8.0 sends no version, and is the first with table limits. */
    public boolean isSupported() {
        return Releases.isSupported(version.isEmpty() && tableBytesMax > 0 ? "0.8.0" : version);
    }

    public String groupId() {
        return groupId;
    }

    public String nodeId() {
        return nodeId;
    }

    public String raftAddress() {
        return raftAddress;
    }

    public String clientAddress() {
        return clientAddress;
    }

    public long appliedIndex() {
        return appliedIndex;
    }

    public boolean lacksElectionTimer() {
        return startedAsLearner;
    }

    public String role() {
        return role;
    }

    public long term() {
        return term;
    }

    public String troubles() {
        return troubles;
    }

    public int formatLevelMax() {
        return formatLevelMax;
    }

    public int formatLevel() {
        return formatLevel;
    }
}
