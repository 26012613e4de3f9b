# shellcheck shell=bash
# Takes commands from the manual, so that the test runs what an operator reads. Source this file after setting $root.

readonly page=${root:?}/docs/operating/kubernetes.md

# Prints a code block of a section.
block() { # HEADING [NUMBER]
    awk -v heading="$1" -v number="${2:-1}" '
        /^```/ { code = !code; if (code) count++; next }
        !code && sub(/^#+ /, "") { section = $0; count = 0 }
        code && section == heading && count == number { print; found = 1 }
        END { exit !found }' "$page" || die "$page has no code block ${2:-1} under '$1'."
}

# Runs the commands on standard input without a pause, as if they were pasted into a shell. Each must succeed.
run_commands() {
    timeout 15m bash -exc "$(cat)" </dev/null
}

follow() { # HEADING [NUMBER]
    block "$@" | run_commands
}

# Prints text that the page must have in backquotes.
quoted() { # TEXT
    grep -qF -- "\`$1\`" "$page" || die "$page does not say: $1"
    echo "$1"
}
