# shellcheck shell=bash
# Finds a Java, and runs the plug-in's jar for a broker's install script. Source this file.
# shellcheck disable=SC2154 # that script sets the variables

java=''

# Prints the directory in /proc of each process that has a broker's arguments.
broker_processes() {
    local main='org\.apache\.rocketmq\.(broker\.Broker|proxy\.Proxy)Startup'
    { grep -lsxzE "$main" /proc/[0-9]*/cmdline || true; } | xargs -r dirname
}

# This script runs as root, so it takes a Java from a process or from /opt only if no other user owns it.
java_candidates() {
    local process file
    printf '%s\n' "${JAVA_HOME:+$JAVA_HOME/bin/java}" "$(command -v java)"
    printf '%s\n' /usr/{lib/jvm,lib64/jvm,java,local}/*/bin/java /usr/java/bin/java
    for process in $(broker_processes); do
        file=$(readlink "$process/exe") || continue
        if [[ $file == */bin/java && -O $file ]]; then echo "$file"; fi
    done
    for file in /opt/*/bin/java; do
        if [[ -O $file ]]; then echo "$file"; fi
    done
}

# Sets `java` to the first one that can run the jar, or leaves it empty.
find_java() {
    local candidates
    mapfile -t candidates < <(java_candidates)
    for java in "${candidates[@]}"; do
        if [[ -x $java && $(ask probe 2>/dev/null) == ok ]]; then return; fi
    done
    java=''
    warn 'no usable Java was found, so the broker is not checked.' "Name a Java 8 or newer, as in: sudo JAVA_HOME=/opt/jdk $0 ..."
}

# Runs a command of the jar's class Installer, which changes no file. A refusal has its own message and exit code.
ask() { # COMMAND
    # A JVM may log to standard output, which must not end in the result. So the jar writes to descriptor 0.
    "$java" -cp "$here/$jar" io.tidemark.broker.installer.Installer "$1" \
        "home=$home" "conf=$conf" "jar=$here/$jar" "brokers=$brokers" \
        "mode=$mode" "user=$user" "nextStart=$next_start" "caller=$EUID" "host=$HOSTNAME" 0>&1 1>&2
}

# Stands in for `ask plan` on a host without Java, such as one whose broker runs in a container. It does not read broker.conf.
plan_without_java() {
    local broker=${name:-$brokers} chosen=$mode running present
    [[ $broker =~ ^[%|a-zA-Z0-9_.-]+$ ]] || refuse 'without Java, this needs --name with the brokerName.' 2
    present=$(present_file "$broker")
    [[ -n $chosen ]] || chosen=$(grep -sxE 'tidemarkMode=(observe|full)' "$present" | cut -d= -f2) || true
    [[ -n $chosen ]] || ! compgen -G "$lib/tidemark-broker*.jar" >/dev/null ||
        refuse "without Java, this needs --mode with the broker's mode." 2
    printf '%s\n' "name=$broker" "present=${present##*/}" "mode=${chosen:-observe}" process= lacks_jar=1
    running=$(broker_processes | xargs -r stat -c %u 2>/dev/null | sort -u) || true
    if [[ -n $user ]]; then
        printf '%s\n' "user=$user" reason=
    elif [[ -e $files/secret && (-z $running || ! -O $files/secret) ]]; then
        stat -c $'user=%u\nreason=has the secret of the earlier installation' "$files/secret"
    elif [[ $running =~ ^[0-9]+$ ]]; then
        printf '%s\n' "user=$running" 'reason=runs a broker on this host'
    else
        refuse 'without Java, this needs --user with the user who runs the broker.' 2
    fi
}

# Fails for a user of a container who has no name on this host.
user_name() {
    id -un "$user" 2>/dev/null
}

# Runs the jar's test of the settings and the nodes as the broker would: with its user, Java, directory and options.
test_connection() {
    local process=${plan[process]} command=("${java:-java}") directory=$home as_user=() sudo=() name
    if [[ $user != "$EUID" ]]; then
        as_user=(setpriv --reuid "$user" --regid "$user" --clear-groups)
        sudo=(sudo "${as_user[@]}")
        if name=$(user_name); then as_user=(runuser -u "$name" --) sudo=(sudo -u "$name"); fi
        [[ -z $name || -n $process ]] || "${as_user[@]}" test -x "$files" ||
            warn "the user $name cannot enter $files, which has the secret. Correct the permissions, or --user."
    fi
    if [[ -n $process ]] && ((!next_start)); then
        directory=$process/cwd
        mapfile -t command < <(broker_command "$process")
    fi
    command+=(-jar "$lib/$jar" "$conf")
    if [[ -z $java ]]; then
        warn "the connection was not tested. Test it with the broker's Java:"
    else
        echo 'Testing the settings, and the connection to each node:'
        if (cd "$directory" && "${as_user[@]}" "${command[@]}" </dev/null); then return; fi
        warn 'the test has failed. The plug-in stays installed. Correct the cause first, and repeat the test with:'
    fi
    echo " $(printf ' %q' "${sudo[@]}" "${command[@]}")" >&2
}

# Prints a running broker's Java if this host has it, and its options for the plug-in.
broker_command() { # PROCESS
    local file
    if file=$(readlink "$1/exe") && [[ -x $file ]]; then echo "$file"; else echo "$java"; fi
    grep -z '^-Dtidemark\.' "$1/cmdline" | tr '\0' '\n'
}
