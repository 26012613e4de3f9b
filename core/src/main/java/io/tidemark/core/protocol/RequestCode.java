package io.tidemark.core.protocol;

/**
 * Request codes. Codes below 11,001 are RocketMQ's, and Tidemark's start at 11,001. RocketMQ 5.5.1 uses no code between
 * 5,003 and 200,050, and a binary header cannot carry a code above 32,767.
 */
public final class RequestCode {

    public static final int QUERY_CONSUMER_OFFSET = 14;
    public static final int UPDATE_CONSUMER_OFFSET = 15;
    public static final int HEART_BEAT = 34;
    public static final int UNREGISTER_CLIENT = 35;
    public static final int GET_CONSUMER_LIST_BY_GROUP = 38;
    public static final int GET_ALL_CONSUMER_OFFSET = 43;
    public static final int CHECK_CLIENT_CONFIG = 46;
    public static final int DELETE_KV_CONFIG = 102;
    public static final int GET_ROUTEINFO_BY_TOPIC = 105;
    public static final int GET_BROKER_CLUSTER_INFO = 106;
    public static final int GET_CONSUMER_CONNECTION_LIST = 203;
    public static final int GET_ALL_TOPIC_LIST_FROM_NAMESERVER = 206;
    public static final int DELETE_SUBSCRIPTIONGROUP = 207;
    public static final int GET_CONSUME_STATS = 208;
    public static final int DELETE_TOPIC_IN_BROKER = 215;
    public static final int DELETE_TOPIC_IN_NAMESRV = 216;
    public static final int INVOKE_BROKER_TO_RESET_OFFSET = 222;
    public static final int QUERY_TOPIC_CONSUME_BY_WHO = 300;
    public static final int QUERY_CORRECTION_OFFSET = 308;
    public static final int CLONE_GROUP_OFFSET = 314;
    public static final int GET_BROKER_CONSUME_STATS = 317;
    public static final int QUERY_TOPICS_BY_CONSUMER = 343;
    public static final int GET_TOPIC_CONFIG = 351;
    public static final int EXPORT_ROCKSDB_CONFIG_TO_JSON = 355;

    /** Commits several positions atomically; body {@link CommitOffsetsBody}. */
    public static final int COMMIT_OFFSETS = 11_001;
    /**
     * Reads several positions at one revision; body {@link QueryOffsetsBody}, response
     * {@link QueryOffsetsResponseBody}.
     */
    public static final int QUERY_OFFSETS = 11_002;
    /** Returns a node's view of itself and its cluster; response {@link NodeStatusBody}. */
    public static final int NODE_STATUS = 11_003;
    /** One step of {@code member replace}; header {@link MemberRequestHeader}. */
    public static final int REPLACE_MEMBER = 11_004;
    /** Transfers leadership; header {@link MemberRequestHeader}. */
    public static final int TRANSFER_LEADERSHIP = 11_005;

    /** Adds a node as a learner; header {@link AddMemberRequestHeader}. */
    public static final int ADD_MEMBER = 11_006;
    /** One step of promoting a learner to a voter; header {@link MemberRequestHeader}. */
    public static final int PROMOTE_MEMBER = 11_007;
    /** One step of removing a member; header {@link MemberRequestHeader}. */
    public static final int REMOVE_MEMBER = 11_008;

    /**
     * Lists a page of the groups that have positions; header {@link ListGroupsRequestHeader}, response
     * {@link GroupListBody}.
     */
    public static final int LIST_GROUPS = 11_009;
    /**
     * Lists a page of one group's positions; header {@link DescribeGroupRequestHeader}, response
     * {@link GroupOffsetsBody}.
     */
    public static final int DESCRIBE_GROUP = 11_010;
    /** Deletes positions by group, topic or both. */
    public static final int DELETE_OFFSETS = 11_011;
    /** Copies one group's positions to another group. */
    public static final int CLONE_GROUP = 11_012;
    /** Sets positions and holds them until a {@code takeOver} query releases them; body {@link CommitOffsetsBody}. */
    public static final int RESET_OFFSETS = 11_013;
    /** Makes the receiving node write a snapshot now. */
    public static final int WRITE_SNAPSHOT = 11_014;
    /** Lists a page of all positions; header {@link ListOffsetsRequestHeader}, response {@link GroupOffsetsBody}. */
    public static final int LIST_OFFSETS = 11_015;
    /**
     * Downloads one part of a snapshot file; header {@link ReadSnapshotRequestHeader}, response
     * {@link SnapshotPartHeader} with the part as its body.
     */
    public static final int READ_SNAPSHOT = 11_016;

    /** The cluster's format level and the highest level of each member; the response has a {@link FormatLevelsBody}. */
    public static final int FORMAT_LEVELS = 11_017;
    /** Raises the cluster's format level to the highest that the leader supports. */
    public static final int UPGRADE_CLUSTER = 11_018;

    /** Reads a broker's claim; the request has only {@code bname}, response {@link ClaimResponseHeader}. */
    public static final int DESCRIBE_CLAIM = 11_019;
    /** Replaces a broker's claim by compare-and-set; header {@link ClaimBrokerRequestHeader}. */
    public static final int CLAIM_BROKER = 11_020;
    /**
     * Writes a master's positions under its claim; header {@link WriteBrokerRequestHeader}, body
     * {@link BrokerRowsBody}, response {@link RejectionsBody}.
     */
    public static final int WRITE_BROKER_OFFSETS = 11_021;
    /**
     * Moves a broker's positions forward while its master is down; header {@link AdvanceBrokerRequestHeader}, body
     * {@link BrokerRowsBody}, response {@link RejectionsBody}.
     */
    public static final int ADVANCE_BROKER_OFFSETS = 11_022;
    /**
     * Lists a page of one broker's rows; header {@link ListBrokerRequestHeader}, response {@link PageResponseHeader}
     * and {@link BrokerRowsBody}.
     */
    public static final int LIST_BROKER_OFFSETS = 11_023;
    /**
     * Waits for changes that a broker has not seen; header {@link WatchBrokerRequestHeader}, response
     * {@link WatchResponseHeader} and {@link BrokerRowsBody}.
     */
    public static final int WATCH_BROKER = 11_024;
    /** Lists the claims of all brokers. */
    public static final int LIST_BROKERS = 11_025;
    /** Removes a broker's claim; the request has only {@code bname}, response {@link ChangedResponseHeader}. */
    public static final int FORGET_BROKER = 11_026;

    /**
     * Reads a page of a group's events or samples; header {@link HistoryRequestHeader}, response {@link EventsBody} or
     * {@link SamplesBody}.
     */
    public static final int READ_HISTORY = 11_027;

    /** Reads a page of a group's past offsets; header {@link AsOfRequestHeader}, response {@link SamplesBody}. */
    public static final int READ_AS_OF = 11_028;

    /**
     * Reads a page of the changes that one operation made; header {@link OperationRequestHeader}, response
     * {@link EventsBody}.
     */
    public static final int READ_OPERATION = 11_029;

    /**
     * Sets and holds positions like {@link #RESET_OFFSETS}, and removes those whose offset is -1; header
     * {@link AuthorHeader}, body {@link CommitOffsetsBody}, response {@link ChangedResponseHeader}.
     */
    public static final int RESTORE_OFFSETS = 11_030;

    /** Saves positions under a name; header {@link BookmarkRequestHeader}, response {@link ChangedResponseHeader}. */
    public static final int CREATE_BOOKMARK = 11_031;

    /** Deletes a bookmark; header {@link BookmarkRequestHeader}, response {@link ChangedResponseHeader}. */
    public static final int DELETE_BOOKMARK = 11_032;

    /** Lists all bookmarks, or those that cover {@code consumerGroup}; response {@link BookmarkListBody}. */
    public static final int LIST_BOOKMARKS = 11_033;

    /**
     * Reads a page of a bookmark's positions; header {@link BookmarkRequestHeader}, response {@link PageResponseHeader}
     * and {@link GroupOffsetsBody}.
     */
    public static final int READ_BOOKMARK = 11_034;

    /**
     * Waits for changes to a group's offsets; header {@link WatchGroupRequestHeader}, response
     * {@link WatchResponseHeader} and {@link GroupChangesBody}.
     */
    public static final int WATCH_GROUP = 11_035;

    /**
     * Commits positions atomically if all their conditions hold; body {@link ConditionalCommitBody}, optional header
     * {@link FenceHeader}.
     */
    public static final int COMMIT_IF = 11_036;

    /**
     * Reads a group's claim; the request has {@code consumerGroup} and {@code scope}, response
     * {@link GroupClaimResponseHeader}.
     */
    public static final int DESCRIBE_GROUP_CLAIM = 11_037;

    /**
     * Replaces a group's claim by compare-and-set; header {@link ClaimGroupRequestHeader}.
     */
    public static final int CLAIM_GROUP = 11_038;

    /** Removes a group's claim; header {@link ReleaseGroupClaimRequestHeader}. */
    public static final int RELEASE_GROUP_CLAIM = 11_039;

    /**
     * Downloads one part of a node's history for a backup; the request has only {@code after}, response
     * {@link HistoryPartHeader} with the part as its body.
     */
    public static final int EXPORT_HISTORY = 11_040;

    /** Reports the state of a broker's queues, from which nodes compute lag. */
    public static final int REPORT_QUEUES = 11_041;

    /** Lists a page of groups with their lag and status. */
    public static final int LIST_GROUP_LAG = 11_042;

    /** Lists a page of one group's positions with their lag and status. */
    public static final int DESCRIBE_GROUP_LAG = 11_043;

    /** Bootstraps a cluster of empty, waiting nodes; no fields, response {@link MemberResponseHeader}. */
    public static final int FORM_CLUSTER = 11_044;

    /** Changes a member's Raft address; header {@link AddMemberRequestHeader}, response {@link MemberResponseHeader}. */
    public static final int UPDATE_MEMBER = 11_045;

    /** Stores a broker's notice to the operator in its claim; header {@link NoteBrokerRequestHeader}. */
    public static final int NOTE_BROKER = 11_050;

    /**
     * Waits for any change to a broker's rows or claim; header {@link FollowBrokerRequestHeader}, response
     * {@link ClaimResponseHeader} with {@link FieldName#RELIST}, and {@link BrokerRowsBody}.
     */
    public static final int FOLLOW_BROKER = 11_051;

    /** Reports one master or slave of a broker; the request has {@code bname} and a {@code verdict.MemberReport}. */
    public static final int REPORT_MEMBER = 11_052;

    /** Returns whether each broker's next failover is protected; response {@code verdict.VerdictListBody}. */
    public static final int CHECK_BROKERS = 11_053;

    /** Stops expecting a broker's stopped and vanished members; the request has only {@code bname}. */
    public static final int RETIRE_MEMBERS = 11_054;

    /**
     * Returns why a node would reject an operator's change, and changes nothing. The request has the field {@code change} and the
     * body of {@link #RESTORE_OFFSETS}.
     */
    public static final int CHECK_CHANGE = 11_055;

    private RequestCode() {}

    /** Returns whether only the broker plug-in sends requests with this code. */
    public static boolean isOfBrokerPlugin(int code) {
        return switch (code) {
            case DESCRIBE_CLAIM,
                    CLAIM_BROKER,
                    NOTE_BROKER,
                    WRITE_BROKER_OFFSETS,
                    ADVANCE_BROKER_OFFSETS,
                    LIST_BROKER_OFFSETS,
                    WATCH_BROKER,
                    FOLLOW_BROKER,
                    REPORT_MEMBER,
                    REPORT_QUEUES -> true;
            default -> false;
        };
    }
}
