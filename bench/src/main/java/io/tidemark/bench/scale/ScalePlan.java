package io.tidemark.bench.scale;

/**
 * The load of one run.
 *
 * @param positions the positions of all brokers together
 * @param movingPercent the share of the positions that move each second
 * @param pauseMillis the shortest time between the starts of two writes of one broker
 * @param overload what follows the measurement
 * @param slaves whether a slave follows each broker
 */
record ScalePlan(
        int brokers,
        int positions,
        double movingPercent,
        int pauseMillis,
        int warmUpSeconds,
        int seconds,
        Overload overload,
        boolean slaves) {

    /**
     * A time of overload.
     *
     * @param factor how many times as many positions move
     * @param runningPercent the share of the time in which the nodes may run
     */
    record Overload(int seconds, int factor, int runningPercent) {
        static final Overload NONE = new Overload(0, 1, 100);

        Overload {
            requireRange("--overload", seconds, 0, 3_600);
            requireRange("--overload-factor", factor, 1, 100);
            requireRange("--throttle", runningPercent, 5, 100);
        }
    }

    /** The plug-in's pause between two scans is the longer of these: a fixed time, and a time per recently changed row. */
    private static final int PLUGIN_PAUSE_MILLIS_MIN = 25;

    private static final double PLUGIN_PAUSE_MILLIS_PER_ROW = 0.05;
    private static final int PLUGIN_RECENT_SECONDS = 10;

    ScalePlan {
        requireRange("--brokers", brokers, 1, 2_000);
        requireRange("--positions", positions, brokers, 100_000_000);
        requireRange("--pause-millis", pauseMillis, 0, 1_000);
        requireRange("--warm-up", warmUpSeconds, 0, 3_600);
        requireRange("--seconds", seconds, 1, 3_600);
        if (!(movingPercent > 0 && movingPercent <= 100)) {
            throw new IllegalArgumentException("--moving=" + movingPercent + ", expected above 0 and at most 100");
        }
    }

    /** Returns the pause that the plug-in makes under such a load. Its marks start a scan every second in any case. */
    static int pluginPauseMillis(int brokers, int positions, double movingPercent) {
        double each = (double) positions / Math.max(1, brokers);
        double recentRows = Math.min(each / BrokerTable.QUEUES, each * movingPercent / 100 * PLUGIN_RECENT_SECONDS);
        return (int) Math.min(1_000, Math.max(PLUGIN_PAUSE_MILLIS_MIN, recentRows * PLUGIN_PAUSE_MILLIS_PER_ROW));
    }

    private static void requireRange(String option, int value, int min, int max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException(option + "=" + value + ", expected " + min + " to " + max);
        }
    }

    int positionsOf(int broker) {
        return positions / brokers + (broker < positions % brokers ? 1 : 0);
    }

    double movesPerSecond(int ofPositions) {
        return ofPositions * movingPercent / 100;
    }

    /** Returns a node's heap size: 512 MB, plus 100 bytes per position. */
    long heapMegabytes() {
        return 512L + positions / 10_000;
    }
}
