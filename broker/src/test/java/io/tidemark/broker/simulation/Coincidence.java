package io.tidemark.broker.simulation;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The kinds of script that are known to fail now and then. A kind names what operators, consumers and the network do in a minimal script.
 * None excuses a skipped message, a failure after one plain crash or failover, or anything worse than stock after a single fault.
 * testing/simulator.md has a line for each.
 */
enum Coincidence {
    REPLACED_FILES(15),
    REPLACED_TIDEMARK(3),
    RECREATED_TOPIC(10),
    RESET_AMID_FAULTS(15),
    TWO_MASTERS(5),
    READ_ON_SLAVE(8),
    SUCCESSIVE_FAULTS(10);

    /** A run fails if a count is less likely than this at the stated rate. */
    private static final double CHANCE_MIN = 0.001;

    private static final String ENDS = "STOP|CRASH|POWER_CUT";
    private static final String SLAVE_READ = ".* (" + ENDS + ") (PASS |RESET_IN_TIDEMARK )*CONSUME.*";
    private static final String REPLACEMENTS = "(PUT_BACK|EDIT|LOSE|USE)_\\w+|FAIL_TO_START|SET_JAR";
    private static final String FAULTS = ENDS + "|PROMOTE|PAUSE|DEPOSE|CUT_OFF|SET_LINK|TIDEMARK_(DOWN|FROZEN)";

    /** How many of 100,000 seeds may be of this kind. */
    final int rateMax;

    Coincidence(int rateMax) {
        this.rateMax = rateMax;
    }

    /** Returns the first kind that explains a minimal script's violation. */
    static Optional<Coincidence> of(Script minimal, Violation.Kind violation) {
        String events =
                minimal.events().stream().map(event -> event.kind() + " ").collect(Collectors.joining("", " ", ""));
        // A file can be replaced only while its broker is down, so the first replacement is a part of that fault.
        if (!violation.isNoWorseThanStock() && faults(events) <= 1 && count(events, REPLACEMENTS) <= 1) {
            return Optional.empty();
        }
        return Stream.of(values())
                .filter(kind -> kind.occursIn(events) && kind.mayCause(violation))
                .findFirst();
    }

    /** Counts the faults, including the finale's. A master's end and its successor's promotion are one. */
    private static long faults(String events) {
        return count(
                events.replaceAll("(" + ENDS + "|PAUSE|DEPOSE) (PASS )*PROMOTE", "PROMOTE"), FAULTS + "|HEAL_AND_FAIL");
    }

    private boolean occursIn(String events) {
        long withFinale = faults(events);
        return switch (this) {
            case REPLACED_FILES -> count(events, REPLACEMENTS) > 0;
            case REPLACED_TIDEMARK -> count(events, "(RESTORE|WIPE)_TIDEMARK|FORGET_BROKER") > 0;
            case RECREATED_TOPIC -> count(events, "RECREATE_TOPIC") > 0 && withFinale > 0;
            case RESET_AMID_FAULTS ->
                count(events, "(RESET|DELETE_GROUP)\\w*") > 0 && (withFinale > 1 || events.matches(SLAVE_READ));
            case TWO_MASTERS -> events.matches(".* (PAUSE|DEPOSE) .*PROMOTE .*");
            case READ_ON_SLAVE -> events.matches(SLAVE_READ + " PROMOTE .*");
            case SUCCESSIVE_FAULTS -> withFinale > 1;
        };
    }

    private static long count(String events, String kinds) {
        return Pattern.compile("\\b(" + kinds + ")\\b")
                .matcher(events)
                .results()
                .count();
    }

    private boolean mayCause(Violation.Kind violation) {
        return switch (violation) {
            case FILE_NOT_FOLLOWED -> this == REPLACED_FILES;
            case REPEATS, STALE_RESET -> this == REPLACED_FILES || this == RESET_AMID_FAULTS;
            case RESET_NOT_FOLLOWED -> this == RESET_AMID_FAULTS;
            default -> violation.isNoWorseThanStock();
        };
    }

    /** Whether so many seeds of this kind are likely enough at the stated rate, by the Poisson distribution. */
    boolean allows(int failed, long seeds) {
        double mean = rateMax * (seeds / 100_000.0);
        double chanceOfFewer = 0;
        double logChance = -mean;
        for (int count = 0; count < failed; count++) {
            chanceOfFewer += Math.exp(logChance);
            logChance += Math.log(mean / (count + 1));
        }
        return 1 - chanceOfFewer >= CHANCE_MIN;
    }
}
