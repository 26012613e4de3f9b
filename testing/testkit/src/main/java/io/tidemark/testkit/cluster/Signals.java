package io.tidemark.testkit.cluster;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sends signals to child processes. */
public final class Signals {

    private Signals() {}

    /**
     * Sends a signal to all the processes in quick succession.
     *
     * @param signal its name, such as STOP
     * @throws IllegalStateException if a process has exited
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
