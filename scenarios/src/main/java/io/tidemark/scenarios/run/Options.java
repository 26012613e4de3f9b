package io.tidemark.scenarios.run;

/**
 * The options of a run.
 *
 * @param kills how often a scenario that counts duplicates kills its broker
 * @param judgeTiming whether a missed target that depends on timing fails the scenario
 */
public record Options(int kills, boolean judgeTiming) {}
