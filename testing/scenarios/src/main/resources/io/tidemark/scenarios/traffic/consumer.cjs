// A process with the simple consumer of RocketMQ's Node.js client. It uses no Tidemark code.
// The arguments and constants are those of ConsumerArguments.java, and the journal's lines those of Journal.java.
"use strict";

const {appendFileSync} = require("node:fs");
const {setTimeout: sleep} = require("node:timers/promises");
const {SimpleConsumer} = require("rocketmq-client-nodejs");

const BATCH_MAX = 32;
const INVISIBLE_MILLIS = 5000;
const WITHHOLD_TAG = "withhold";

const [, endpoints, topic, consumerGroup, journal, withholding] = process.argv.slice(2);

const consumer = new SimpleConsumer({
    endpoints,
    consumerGroup,
    namespace: "",
    subscriptions: new Map([[topic, "*"]]),
    awaitDuration: 1000,
    requestTimeout: 20000,
    // The default logger writes into the user's home directory.
    logger: {info() {}, warn: console.warn, error: console.error},
});

function consume(message) {
    const id = message.body.toString("ascii");
    const withheld = withholding === "true" && message.tag === WITHHOLD_TAG;
    appendFileSync(journal, `${id} ${Date.now()} ${!withheld}\n`);
    if (!withheld) {
        consumer.ack(message).catch(failure => console.error(`the acknowledgement of message ${id} failed: ${failure}`));
    }
}

async function main() {
    await consumer.startup();
    console.log("consumer started");
    for (;;) {
        const messages = await consumer.receive(BATCH_MAX, INVISIBLE_MILLIS).catch(failure => {
            console.error(`receive failed, retrying: ${failure}`);
            return sleep(200, []);
        });
        messages.forEach(consume);
    }
}

main();
