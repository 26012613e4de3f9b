/** What to do about a group, following docs/operating/alerts.md. No command changes anything. Does not use the DOM. */

import {authorOf, undoOf} from "./events.js";
import {ago, count, dayAndTime, number} from "./words.js";
import {hasDeadLetters, isUnknown} from "./lag.js";
import {shell} from "./text.js";

/** The page does not know the name servers. The shell stops with a message if the variable is not set. */
const NAME_SERVERS = " -n \"${NAMESRV_ADDR:?}\"";

/** The step for each cause that a broker reports, given the topic, the group and one of its positions with that cause. */
const CAUSES = new Map([
    ["mixed-subscriptions", (topic) => ({
        text: `Only some of the group's consumers subscribe to ${topic}. Give all the same subscriptions, or use one group per topic.`,
    })],
    ["duplicate-client-ids", (topic) => ({
        text: `Consumers of ${topic} share a client id, so they take the same queues. Give each its own instanceName.`,
    })],
    ["never-read", (topic) => ({
        text: `No consumer has committed an offset in a queue of ${topic}. Check the allocation strategy, and look for a blocked listener.`,
    })],
    ["reset-waiting", (topic) => ({
        text: `A reset in ${topic} is waiting for the consumer. If this lasts, restart the consumer. A further skip could drop a healthy message.`,
    })],
    ["unsubscribed", (topic, group) => ({
        text: `The group no longer subscribes to ${topic}. To delete its positions there:`,
        command: shell`tidemark offsets delete --group ${group} --topic ${topic} --all-brokers`,
    })],
    ["removed-queue", (topic) => ({
        text: `Unread messages are in removed queues of ${topic}. Raise its readQueueNums until they are consumed.`,
    })],
    ["mixed-filters", (topic, group, {filters = []}) => ({
        text: `The group drops messages of ${topic}, because its consumers have different filters`
            + `${filters.length === 0 ? "" : ": "}${filters.map((filter) => `“${filter}”`).join(" and ")}. `
            + "Give all the same filter, or use one group per filter. Then reset the group to read those messages.",
    })],
    ["group-missing", (topic, group, {broker}) => ({
        text: `The group does not exist on ${broker || "a broker"}, which has ${topic} and creates no groups. Create it there with mqadmin updateSubGroup.`,
    })],
    ["paused", (topic, group, {broker}) => ({
        text: `The group is paused on ${broker || "a broker"} by consumeEnable=false, so messages wait in ${topic}. `
            + "To resume it, use mqadmin updateSubGroup with -s true and the group's other settings.",
    })],
    ["read-forbidden", (topic) => ({
        text: `The group may not read ${topic}. Check the topic's perm, the broker's brokerPermission, and whether the topic is forbidden for the group.`,
    })],
    ["broadcasting", (topic, group) => ({
        text: `The consumers now broadcast, and keep their offsets themselves. To delete the old positions in ${topic}:`,
        command: shell`tidemark offsets delete --group ${group} --topic ${topic} --all-brokers`,
    })],
    ["reset-lost", (topic) => ({
        text: `A consumer ignored a reset in ${topic}, and continued from its own offset. Stop the consumers, and reset the group again.`,
    })],
]);

/**
 * Returns the steps for a group, each as {text, command}; none if the group needs no attention.
 *
 * @param positions the group's worst positions, worst first
 * @param defaultBroker the default broker's name, or "" if it is not known
 */
export function nextSteps(summary, positions, defaultBroker) {
    const named = positions.map((position) => ({...position, broker: position.broker || defaultBroker}));
    // A position with a known cause is not stuck on a message, so a skip would only drop a healthy one.
    const unexplained = named.filter((position) =>
        position.status === summary.status && !isUnknown(position) && causeOf(position) === undefined);
    const worst = unexplained.find((position) => position.skipRepeats !== undefined) ?? unexplained[0];
    const forStatus = worst && {STALLED: forStalled, STOPPED: forStopped}[summary.status];
    return [
        ...(isUnknown(summary) ? forUnknown(summary, named.find(isUnknown)?.broker ?? "") : []),
        ...forCauses(summary, named),
        ...(forStatus?.(summary, worst) ?? []),
        ...(hasDeadLetters(summary) ? [forDeadLetters(summary)] : []),
        ...(summary.expired > 0 ? [forExpired(summary)] : []),
    ];
}

/** Returns the step for a deleted group, given the event that deleted it. */
export function stepsAfterDeletion(event) {
    const {text, note} = authorOf(event);
    const by = [event.account === "" ? "" : ` by ${text}`, note === "" ? "" : ` ${note}`].join("");
    const why = event.reason === "" ? "" : ` Reason: “${event.reason}”.`;
    const {command} = undoOf(event);
    const restore = command === undefined ? "" : " To restore its offsets:";
    return [{text: `It was deleted on ${dayAndTime(event.timeMillis)}${by}.${why}${restore}`, command}];
}

/** Older plug-ins report no causes, but two follow from the position itself. */
function causeOf({cause, status, held, offset}) {
    if (cause !== undefined || status !== "STALLED") {
        return cause;
    }
    return held ? "reset-waiting" : offset < 0 ? "never-read" : undefined;
}

function forCauses({group, causes = {}}, positions) {
    const found = [
        ...positions.map((position) => [causeOf(position), position.topic]).filter(([cause]) => cause !== undefined),
        ...Object.entries(causes).flatMap(([cause, topics]) => topics.map((topic) => [cause, topic])),
    ];
    return [...new Map(found.map((pair) => [pair.join(" "), pair])).values()].map(([cause, topic]) =>
        CAUSES.get(cause)?.(topic, group, positions.find((position) => position.cause === cause && position.topic === topic) ?? {})
            ?? {text: `The broker reports ${cause} for ${topic}.`});
}

function forStalled({group}, {broker, topic, queueId, offset, queueStart = 0, client, clientAddress, skipRepeats}) {
    const waiting = Math.max(offset, queueStart);
    const consumer = [client, clientAddress].filter((name) => name !== undefined).join(" at ");
    const message = shell` -b ${broker} -t ${topic} -i ${queueId} -o ${waiting}`;
    const onBroker = broker === "" ? "" : shell` --broker ${broker}`;
    return [
        {
            text: consumer === ""
                ? `Queue ${queueId} of ${topic} is stuck. Check which consumer has it, and look for a blocked listener:`
                : `Consumer ${consumer} has queue ${queueId} of ${topic}. Look for a blocked listener in its threads:`,
            command: mqadmin("consumerStatus", shell` -g ${group}` + (client === undefined ? "" : shell` -i ${client}`) + " -s"),
        },
        ...(broker === "" ? [] : [{text: "Read the message that waits:", command: mqadmin("queryMsgByOffset", message)}]),
        // The node gives this number only if the waiting message is what blocks the queue.
        ...(skipRepeats === undefined ? [] : [{
            text: "Skip that message only if the listener hangs in it, and not in a later one of its batch or in all. That repeats "
                + (skipRepeats === 0 ? "no other:" : `the ${count(skipRepeats, "message")} after it, which the consumer may have processed:`),
            command: shell`tidemark offsets reset --group ${group} --topic ${topic}` + onBroker
                + shell` --queue ${queueId} --to-offset ${waiting + 1}`,
        }]),
    ];
}

function forStopped({group}, {topic}) {
    return [
        {text: `Start the consumers of ${topic}. If they keep restarting, check their logs.`},
        {
            text: `If the group no longer reads ${topic}, delete its positions there:`,
            command: shell`tidemark offsets delete --group ${group} --topic ${topic} --all-brokers`,
        },
    ];
}

function forUnknown({unknownMillis}, broker) {
    const forget = shell`tidemark brokers forget ${broker} --delete-positions`;
    return [
        {
            text: `${broker === "" ? "A broker" : `Broker ${broker}`} has not reported for ${ago(unknownMillis)}. `
                + "Check that it runs and can reach Tidemark; its broker.log says why not.",
            command: "tidemark brokers list",
        },
        ...(broker === "" ? [] : [{text: "If the broker is retired, forget it and delete its positions:", command: forget}]),
    ];
}

function forDeadLetters({group, deadLettersPerMinute}) {
    return {
        text: `Consumers give up on ${count(deadLettersPerMinute, "message")} per minute. `
            + `Check their logs for the error. The messages are in the topic %DLQ%${group}.`,
    };
}

function forExpired({expired}) {
    return {
        text: `The broker deleted ${number(expired)} of the group's messages before they were read. `
            + "Send them again if they matter. To prevent this, add consumers or raise the broker's fileReservedTime.",
    };
}

function mqadmin(subcommand, options) {
    return `sh bin/mqadmin ${subcommand}${NAME_SERVERS}${options}`;
}
