package io.tidemark.cli.output;

import java.util.regex.Pattern;

/** The colours of statuses, verdicts and roles. The word always carries the meaning too. */
final class StatusColour {
    private static final Pattern RED =
            Pattern.compile("(STALLED|FAILING|STOPPED|UNPROTECTED|NOT COVERED|DOWN|vanished).*");
    private static final Pattern YELLOW = Pattern.compile(
            "(LAGGING|REWOUND|UNKNOWN|UNHEARD|NO RESPONSE|unknown|detached|silent|stopped).*|.*(, but | \\().*");
    private static final Pattern GREEN = Pattern.compile("OK|PROTECTED|OBSERVING|LEADER|attached|reporting");

    private StatusColour() {}

    static String apply(String status) {
        int code = RED.matcher(status).matches()
                ? 31
                : YELLOW.matcher(status).matches() ? 33 : GREEN.matcher(status).matches() ? 32 : 0;
        return code == 0 ? status : "\u001b[" + code + "m" + status + "\u001b[0m";
    }
}
