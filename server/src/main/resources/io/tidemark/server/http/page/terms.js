/** The words that a RocketMQ operator may not know, for tooltips and the legend. Does not use the DOM. */

import {MEANINGS} from "./meanings.js";

/**
 * @param pattern finds the word in a text, also in the sentences that the node sends
 * @param manual the manual's page and section on it
 */
function term(name, pattern, meaning, manual = "") {
    return {name, pattern, meaning, manual};
}

const STATUS = "reference/codes.md#group-statuses";
const STATE = "reference/codes.md#broker-states";

/** In the order of the legend. */
export const TERMS = [
    term("Stalled", /\bstalled\b/i, MEANINGS.STALLED, STATUS),
    term("Stopped", /\bStopped\b|\bstopped groups?\b/, MEANINGS.STOPPED, STATUS),
    term("Lagging", /\bLagging\b|\blagging groups?\b/, MEANINGS.LAGGING, STATUS),
    term("Failing", /\bfailing\b/i, MEANINGS.FAILING, STATUS),
    term("Rewound", /\brewound\b/i, MEANINGS.REWOUND, STATUS),
    term("Idle", /\bIdle\b/, MEANINGS.IDLE, STATUS),
    term("Lag", /\bLag\b/, "The messages that wait for a group. mqadmin calls this Diff.", "using/lag.md#lag"),
    term("Time lag", /\btime lag\b/i, "How long the oldest unconsumed message has waited.", "using/lag.md#lag"),
    term("Uncommitted", /\buncommitted\b/i, "Messages of the lag that a consumer has fetched, but that its offset has not passed."),
    term("Dead letters", /\bdead letters?\b/i, "Messages that failed every retry, and went to the group's %DLQ% topic."),
    term("Expired", /\bexpired\b/i, "Messages that the broker deleted before the group read them."),
    term("Stranded", /\bstranded\b/i, "Unread messages in queues beyond the topic's readQueueNums."),
    term("Held", /\bheld\b/i, "A reset has set this offset, and no consumer has continued from it yet.", "concepts.md#held"),
    term("Position", /\bpositions?\b/i, "One group's offset in one queue.", "concepts.md#position"),
    term("Protected", /\bprotected\b/i, MEANINGS.PROTECTED, STATE),
    term("Unprotected", /\bunprotected\b/i, MEANINGS.UNPROTECTED, STATE),
    term("Observing", /\bobserv(?:e|es|ing)\b/i, MEANINGS.OBSERVING, "concepts.md#observe"),
    term("Not covered", /\bnot covered\b/i, MEANINGS.NOT_COVERED, STATE),
    term("Unknown", /\bUnknown\b/, MEANINGS.UNKNOWN, STATE),
    term("Vanished", /\bvanished\b/, "A master or slave has stopped reporting without a clean shutdown."),
    term("Full mode", /\b[Ff]ull mode\b|\tFull\t/, "With tidemarkMode=full, a new master takes its offsets from Tidemark.", "using/broker-plugin.md"),
    term("Repeat", /\brepeat(?:s|ed)?\b/i, "A message that a group receives a second time."),
    term("Skip", /\bskip(?:s|ped)?\b/i, "A message that a group never receives."),
    term("At stake", /\bat stake\b/i, "Messages that would be repeated or skipped without Tidemark."),
    term("Attached", /\b(?:at|de)tached\b/i, "The master is connected to Tidemark and sends it its offsets. Otherwise it is detached.", "concepts.md#attached"),
    term("Claim", /\bclaim(?:s|ed)?\b/i, "Tidemark's record of which master may write a broker's offsets.", "concepts.md#claim"),
    term("Deposed", /\bdeposed\b/i, "A master that a failover has replaced."),
    term("Replica", /\breplicas?\b/i, "A broker's master, or one of its slaves."),
    term("Offset copy behind", /\bOffset copy behind\b|\bstandby\b/, "How old a slave's copy of Tidemark's offsets (its standby state) is. A failover starts from it.", "concepts.md#standby"),
    term("Checked transactions", /\bchecked transactions\b/i, "Transactional messages whose outcome the broker has asked the producer for."),
    term("Site", /\bsite\b/i, "Your Tidemark nodes together with their brokers."),
    term("Revision", /\brevisions?\b/i, "The number of a change. The undo command takes it.", "using/history.md"),
    term("Bookmark", /\bbookmarks?\b/i, "A named copy of offsets, to which a group can be reset.", "using/history.md"),
    term("Node", /\bnodes?\b/i, "A Tidemark server, not a broker. Every node stores all offsets."),
    term("Member", /\bmembers?\b(?! replace)/i, "A node that belongs to Tidemark's cluster."),
    term("Leader", /\bleader\b/i, MEANINGS.LEADER),
    term("Follower", /\bfollowers?\b/i, MEANINGS.FOLLOWER),
    term("Candidate", /\bcandidate\b/i, MEANINGS.CANDIDATE),
    term("Learner", /\blearner\b/i, MEANINGS.LEARNER),
    term("Voting node", /\bvoters?\b|\bvoting nodes?\b/i, "A node that counts towards the majority that each write needs."),
    term("Term", /\bTerm\b/, "Rises with each election of a leader. It is the same on all healthy nodes."),
    term("Entries behind", /\bentries behind\b/i, "The writes that a node has yet to apply. Up to some thousands are normal under load."),
    term("p99", /\bp99\b/, "99 % of the commits are stored within this time."),
    term("Nothing was proposed", /\bnothing was proposed\b/i, "The request has changed nothing, and can be repeated."),
];

/** Returns the tooltip for a heading or badge: the meaning of the term that it begins with, or "". */
export function tooltipOf(text) {
    return TERMS.find(({pattern}) => text.search(pattern) === 0)?.meaning ?? "";
}
