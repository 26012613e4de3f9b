package io.tidemark.scenarios.run;

import io.tidemark.scenarios.rocketmq.PluginWarning;
import io.tidemark.scenarios.traffic.Tally;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The results of one scenario. Each is printed as soon as it is known. Thread-safe. */
public final class Report {

    /** Steps that throw an exception if a check fails. */
    public interface Check {
        void run() throws Exception;
    }

    private final String scenario;
    private final boolean judgeTiming;
    private final PrintWriter out;
    private final long startNanos = System.nanoTime();
    private final List<Comparison> comparisons = new CopyOnWriteArrayList<>();
    private final AtomicInteger unsaved = new AtomicInteger();
    private volatile boolean failed;
    private volatile boolean missedFault;

    public Report(String scenario, boolean judgeTiming, PrintWriter out) {
        this.scenario = scenario;
        this.judgeTiming = judgeTiming;
        this.out = out;
    }

    /** Throws an exception unless {@code actual} equals {@code expected}. */
    public static void requireEqual(String what, Object actual, Object expected) {
        if (!Objects.equals(actual, expected)) {
            throw new IllegalStateException(what + ": " + actual + ", expected " + expected);
        }
    }

    /** Runs a check. If it fails, the scenario fails, but its other checks still run. */
    public void check(String claim, Check check) throws InterruptedException {
        try {
            check.run();
            print("ok", claim);
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            fail(claim + ": " + e);
        }
    }

    /** Records a condition that does not depend on timing. */
    public void require(String claim, boolean holds) {
        if (holds) {
            print("ok", claim);
        } else {
            fail(claim);
        }
    }

    /** Records a target that depends on timing. A miss fails the scenario only if the run judges timing. */
    public void target(String claim, boolean met) {
        if (met || judgeTiming) {
            require(claim, met);
        } else {
            print("missed", claim + " (depends on timing; fails only with --judge-ratios)");
        }
    }

    /** Records a count of messages and its {@linkplain #target target}. Twice as many always fail the scenario. */
    public void count(String what, long count, long target) {
        if (count > 2 * target) {
            fail("%s, expected at most %d".formatted(what, 2 * target));
        } else {
            target("%s, target at most %d".formatted(what, target), count <= target);
        }
    }

    /** Records whether the scenario's fault took place. If not, the run proves nothing, and the {@link Runner} repeats it. */
    public void fault(String claim, boolean tookPlace) {
        if (!tookPlace) {
            missedFault = true;
        }
        print(tookPlace ? "ok" : "missed", claim);
    }

    /** Adds the messages that the plug-in's side has consumed between RocketMQ's last save or copy and a kill. */
    void addUnsaved(int messages) {
        unsaved.addAndGet(messages);
    }

    boolean hasMissedFault() {
        return missedFault;
    }

    /** Records a delay and its {@linkplain #target target}. */
    public void delay(String what, Duration delay, Duration target) {
        target(
                "%s: %d ms, target %d ms".formatted(what, delay.toMillis(), target.toMillis()),
                delay.compareTo(target) <= 0);
    }

    /**
     * Adds a line to the table. The plug-in must skip nothing, and aims at 1/{@code factor} of stock's duplicates. On any machine,
     * it must stay within half of stock's, or within stock's if the factor is 1.
     */
    public void compare(String label, Sides<Tally> tallies, int factor) {
        Comparison comparison = add(label, tallies, OptionalInt.of(factor));
        int stock = tallies.stock().duplicates();
        int plugin = tallies.plugin().duplicates();
        // On a slow machine, the sides reach different rates.
        int withoutGain = unsaved.get() == 0 ? stock : Math.min(stock, unsaved.get());
        int bound = factor == 1 ? stock : withoutGain / 2;
        String counts = "duplicates: stock %d, plug-in %d".formatted(stock, plugin);
        if (stock == 0) {
            fault(counts + ", expected some on stock", false);
        } else if (plugin > bound) {
            fail(counts + ", expected at most " + bound);
        } else {
            target("%s, target at most 1/%d of stock".formatted(counts, factor), comparison.meetsRatio());
        }
    }

    /** Adds a line to the table, without a target for duplicates. The plug-in must skip nothing. */
    public void compare(String label, Sides<Tally> tallies) {
        add(label, tallies, OptionalInt.empty());
    }

    /** Records a broker's warnings, and fails unless all are of the allowed kinds. */
    void warnings(String broker, List<PluginWarning> warnings, Set<String> allowedKinds) {
        for (PluginWarning warning : warnings) {
            if (allowedKinds.contains(warning.kind())) {
                note(broker + " has an expected warning: " + warning.kind());
            } else {
                fail(broker + " has an unexpected warning: " + warning.line());
            }
        }
    }

    /** Prints progress or a figure without a target. */
    public void note(String text) {
        print("", text);
    }

    public void fail(String reason) {
        failed = true;
        print("FAILED", reason);
    }

    public boolean hasFailed() {
        return failed;
    }

    public List<Comparison> comparisons() {
        return List.copyOf(comparisons);
    }

    private Comparison add(String label, Sides<Tally> tallies, OptionalInt factor) {
        Comparison comparison = new Comparison(label, tallies.stock(), tallies.plugin(), factor);
        comparisons.add(comparison);
        Tally plugin = tallies.plugin();
        require(
                "%s: with the plug-in, %d messages consumed and %d skipped"
                        .formatted(label, plugin.consumed(), plugin.skipped()),
                plugin.consumed() > 0 && plugin.skipped() == 0);
        return comparison;
    }

    private void print(String verdict, String text) {
        long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
        out.printf("%-18s %3d s  %-6s  %s%n", scenario, seconds, verdict, text);
    }
}
