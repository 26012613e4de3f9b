package io.tidemark.core.protocol;

/** The wire names of ext fields. RocketMQ's names come first, then Tidemark's. */
public final class FieldName {

    public static final String CONSUMER_GROUP = "consumerGroup";
    public static final String TOPIC = "topic";
    public static final String QUEUE_ID = "queueId";
    public static final String COMMIT_OFFSET = "commitOffset";
    public static final String OFFSET = "offset";
    /** The broker's name; absent means the default broker. */
    public static final String BROKER_NAME = "bname";

    /** The group's name in requests that are older than {@link #CONSUMER_GROUP}. */
    public static final String GROUP_NAME = "groupName";
    /** The group's name in requests 222 and 343. */
    public static final String GROUP = "group";
    /** Whether deleting a group also deletes its offsets. */
    public static final String CLEAN_OFFSET = "cleanOffset";
    /** Which of RocketMQ's configurations are to be written to files. */
    public static final String CONFIG_TYPE = "configType";
    /** The topics that request 208 is about, separated by ';'. */
    public static final String TOPIC_LIST = "topicList";
    /** The group that request 308 compares with the others. */
    public static final String COMPARE_GROUP = "compareGroup";
    /** The groups that request 308 leaves out, separated by ','. */
    public static final String FILTER_GROUPS = "filterGroups";

    /** The account that signed the request. */
    public static final String ACCESS_KEY = "AccessKey";
    /** The request's signature; see {@link RequestSigner}. */
    public static final String SIGNATURE = "Signature";
    /** Sent by RocketMQ clients with temporary credentials. Covered by the signature and otherwise ignored. */
    public static final String SECURITY_TOKEN = "SecurityToken";

    public static final String SOURCE_GROUP = "srcGroup";
    public static final String DESTINATION_GROUP = "destGroup";

    /** The consistency level of a read; see {@link Consistency}. */
    public static final String CONSISTENCY = "consistency";
    /** The log index of the write, or the index at which the table was read. */
    public static final String REVISION = "revision";
    /** {@code true} in the response to a stale read. */
    public static final String STALE = "stale";
    /** The reason for a failure; see {@link ErrorKind}. */
    public static final String ERROR_KIND = "errorKind";
    /** {@code true} in a request about the tables of all brokers. */
    public static final String ALL_BROKERS = "allBrokers";
    /** {@code true} in a query from a consumer that will resume at the returned offsets. Releases held positions. */
    public static final String TAKE_OVER = "takeOver";
    /** The pagination cursor: the last key of the previous page. */
    public static final String AFTER = "after";
    /** A substring that names must contain, ignoring case. */
    public static final String SEARCH = "search";
    /** The maximum number of results. */
    public static final String MAX = "max";
    /** {@code true} in a response if more pages follow. */
    public static final String MORE = "more";
    /** How many positions a change removed or wrote. */
    public static final String CHANGED = "changed";
    /** The byte offset in the snapshot file at which a part starts. */
    public static final String FROM = "from";
    /** The size of the snapshot file, in bytes. */
    public static final String BYTES = "bytes";
    /** The highest format level whose snapshots a client can read. */
    public static final String FORMAT_LEVEL_MAX = "formatLevelMax";
    /** {@code true} in a commit made by an operator rather than a consumer. The node records it in its audit log. */
    public static final String BY_OPERATOR = "byOperator";
    /** By how much a reset moves offsets; request 222 only. */
    public static final String SHIFT = "shift";
    /** The node that an administrative request is about. */
    public static final String NODE = "node";
    /** The Raft address of the node to add, as host:port. */
    public static final String RAFT = "raft";
    /** {@code false} if an administrative request completed one step and should be sent again. */
    public static final String DONE = "done";
    /** In a {@code NO_PERMISSION} response, what is missing or wrong: {@code account}, {@code signature} or {@code permission}. */
    public static final String LACKS = "lacks";
    /** In a response without an operation, whether the node's history covers the revision. */
    public static final String COMPLETE = "complete";

    /** The revision of the entry that created a broker's claim; 0 if the broker has no claim. */
    public static final String TOKEN = "token";
    /** The token that a new claim expects to replace. */
    public static final String PREVIOUS_TOKEN = "previousToken";
    /** RocketMQ's master epoch or DLedger term. */
    public static final String EPOCH = "epoch";
    /** The claimant's address. */
    public static final String OWNER = "owner";
    /** The random number that identifies a claim to its claimant. */
    public static final String SESSION = "session";
    /** {@code true} if the claimant is a slave acting as master. */
    public static final String ACTING = "acting";
    /** The sequence number of a write under a claim. */
    public static final String SEQUENCE = "sequence";
    /** The time since a claim or its last write. */
    public static final String IDLE_MILLIS = "idleMillis";
    /** The number with which a broker dates its stored positions. */
    public static final String MARK = "mark";
    /** The epoch of the claim that wrote {@link #MARK}. */
    public static final String MARK_EPOCH = "markEpoch";
    /** The position in a broker's commit log up to which its stored offsets depend on that log. */
    public static final String LOG_POSITION = "logPosition";
    /** The number of a broker's positions that Tidemark rejected. */
    public static final String SKIPPED = "skipped";
    /** A broker's description of the message log that its stored positions refer to. */
    public static final String LINEAGE = "lineage";
    /** {@code true} if a broker applies no changes made in Tidemark. */
    public static final String OBSERVING = "observing";

    /** {@code true} if a broker's write may wait a few milliseconds for those of other brokers. */
    public static final String MAY_WAIT = "mayWait";

    /** How long a broker should pause before its next request of the same kind. */
    public static final String PAUSE_MILLIS = "pauseMillis";

    /** The offsets that a broker had just before an admin tool changed them; see {@link AdminChangeHeader}. */
    public static final String PREVIOUS = "previous";

    /** The address from which an admin tool connected to a broker. */
    public static final String ADDRESS = "address";

    /** {@code true} if the responding node is not the leader. */
    public static final String FOLLOWER = "follower";

    /** {@code true} if a broker without a claim has had one, so that its positions are no import. */
    public static final String FORGOTTEN = "forgotten";
    /** {@code true} if a broker's note is only an event of its history. */
    public static final String INFORMATIONAL = "informational";

    public static final String RETIRED_MILLIS = "retiredMillis";
    public static final String RESETS = "resets";
    public static final String REVERSE = "reverse";
    public static final String REPORT = "report";
    public static final String BACKED_UP = "backedUp";
    public static final String RETIRED_BROKERS = "retiredBrokers";
    /** The cause and the remedy in a broker's notice. */
    public static final String TEXT = "text";
    /** The revision up to which a broker has applied the changes from its watch. */
    public static final String SEEN = "seen";
    /** The only row to list, as {@code topic@group}. */
    public static final String ROW = "row";
    /** The revision after which a watch reports changes. */
    public static final String SINCE = "since";
    /** How long a watch may wait for a change. */
    public static final String WAIT_MILLIS = "waitMillis";
    /** {@code true} in the response to a watch if the client must list all positions. */
    public static final String RELIST = "relist";

    /** Why an operator makes a change. */
    public static final String REASON = "reason";

    /** The random number that all requests of one operation share. */
    public static final String OPERATION = "operation";

    /** {@code import} in an operator's commit that is part of an import; the kind of a broker's notice. */
    public static final String KIND = "kind";

    /** {@code true} in an operator's change that may wait for a broker that is not attached. */
    public static final String QUEUE_IF_ABSENT = "queueIfAbsent";

    /** {@code true} in an operator's change that may move a group with connected pull or broadcasting consumers. */
    public static final String RISK_SKIPS_OR_REPEATS = "riskSkipsOrRepeats";

    /** The {@linkplain ChangeTerms.Reach brokers} that an operator's change must reach. */
    public static final String REACH = "reach";

    /** When the offsets of an operator's change were the group's, in milliseconds since the epoch. */
    public static final String OFFSETS_AS_OF = "offsetsAsOf";

    /** In the response to a broker's write, the topics whose facts the broker is to report at once, with commas between them. */
    public static final String REPORT_TOPICS = "reportTopics";

    /** The kind of change that {@link RequestCode#CHECK_CHANGE} checks. */
    public static final String CHANGE = "change";

    /** Why a node would reject an operator's change, with the remedy. */
    public static final String OBJECTION = "objection";

    /** The revision that a change undoes. */
    public static final String UNDOES = "undoes";

    /** {@code true} in a query that also asks when each position last moved. */
    public static final String TIMES = "times";

    /** {@code true} in a history request that asks for samples instead of events. */
    public static final String SAMPLES = "samples";

    /** The start of a time range, inclusive, in milliseconds since the epoch. */
    public static final String SINCE_MILLIS = "sinceMillis";

    /** The end of a time range, inclusive, in milliseconds since the epoch. */
    public static final String UNTIL_MILLIS = "untilMillis";

    /** The wanted time between samples, in milliseconds. */
    public static final String STEP_MILLIS = "stepMillis";

    /** The time of an as-of read, in milliseconds since the epoch. */
    public static final String TIME_MILLIS = "timeMillis";

    /** The cursor to send as {@link #AFTER} for the next part. */
    public static final String NEXT = "next";

    /** A bookmark's name. */
    public static final String NAME = "name";

    /** The part of a group that a claim covers; absent for the whole group. */
    public static final String SCOPE = "scope";

    /** The status by which groups are filtered. */
    public static final String STATUS = "status";

    /** In a lag request, how to treat items that miss messages. In the response, their number. */
    public static final String LOSING = "losing";

    public static final String KNOWS_FAILING = "knowsFailing";

    /** The order in which groups are listed. */
    public static final String SORT = "sort";

    /** Not a wire field: the name that errors use for a malformed body. */
    public static final String BODY = "body";
    /** Not a wire field: the name that errors use for a batch's position list. */
    public static final String POSITIONS = "positions";

    /** The version of the node that reports its status. */
    public static final String VERSION = "version";

    private FieldName() {}

    /** Returns the name that errors use for part of a position in a batch, such as {@code positions[17].queueId}. */
    public static String ofPosition(int index, String part) {
        return POSITIONS + '[' + index + "]." + part;
    }
}
