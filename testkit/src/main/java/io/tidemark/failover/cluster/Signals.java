package io.tidemark.failover.cluster;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Signals to processes that this one has started. */
public final class Signals {

    private Signals() {}

    /**
     * Sends a signal to all of these, one right after the other.
     *
     * @param signal its name, such as STOP
     * @throws IllegalStateException when one is gone
     */
    public static void send(String signal, Process... processes) {
        String pids = Stream.of(processes)
                .map(process -> Long.toString(process.pid()))
                .collect(Collectors.joining(" "));
        EndedProgram kill = EndedProgram.of(List.of("/bin/sh", "-c", "kill -" + signal + " " + pids));
        if (!kill.isGood()) {
            throw new IllegalStateException("SIG" + signal + " could not be sent to " + pids + ": " + kill.said());
        }
    }
}
