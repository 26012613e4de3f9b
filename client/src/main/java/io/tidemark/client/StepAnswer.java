package io.tidemark.client;

/**
 * The progress of a membership change or leadership transfer.
 *
 * @param done whether the change is complete; if not, repeat the same request to run the next step
 * @param remark a message for the user: what was done, and what must happen before the next step
 */
public record StepAnswer(boolean done, String remark) {}
