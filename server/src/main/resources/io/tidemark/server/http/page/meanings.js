/** What the statuses of groups, the states of brokers and the roles of nodes mean. GeneratedReferenceTest writes this table, and the manual's. */

export const MEANINGS = {
    OK: "The consumers keep up, or are catching up.",
    LAGGING: "The consumers work, but more slowly than messages arrive.",
    STALLED: "The group's consumers seem to run, but a message has waited for 30 s and the queue's offset has not moved.",
    STOPPED: "A message has waited for 30 s, and no consumer is reading the queue.",
    REWOUND: "The group is reading messages again.",
    IDLE: "The offset has not moved for a minute, and Tidemark knows of no waiting message.",
    FAILING: "At least a quarter of the messages that the group gets are retries, or become dead letters.",
    UNPROTECTED: "In a failover or restart, consumers could repeat or skip messages as without Tidemark.",
    UNKNOWN: "Tidemark cannot tell whether the broker is protected, usually because a replica is down, is starting or cannot reach Tidemark.",
    NOT_COVERED: "The broker is not protected, because none of its replicas reports to Tidemark.",
    OBSERVING: "The broker only reports to Tidemark, so consumers could repeat or skip messages as without it.",
    PROTECTED: "In a failover, consumers would keep their progress, whichever slave became master.",
    LEADER: "The node puts all writes in order, and sends them to the other nodes.",
    FOLLOWER: "The node copies the leader's writes, and votes in elections.",
    LEARNER: "The node is a new member that copies the leader's writes, but does not vote or count towards the majority.",
    CANDIDATE: "The node knows of no leader.",
};
