# shellcheck shell=bash
# Runs the jar's test of the settings and the nodes, as the broker's user. Source this file while the locale has UTF-8.
# shellcheck disable=SC2154 # the install script sets the variables

readonly java_locale=$LC_ALL

# Prints the running broker's Java, or any other. The jar needs only Java 8.
broker_java() {
    local java running=''
    [[ -z $process ]] || running=$(readlink "$process/exe") || running=''
    for java in "$running" "${JAVA_HOME:+$JAVA_HOME/bin/java}" "$(command -v java)" /usr/lib/jvm/*/bin/java; do
        if [[ -f $java && -x $java ]]; then echo "$java" && return; fi
    done
    return 1
}

test_connection() { # JAR
    local java name directory=$home as_user=() sudo=() options=()
    name=$(id -un "$user" 2>/dev/null) || name=''
    if [[ $user != "$EUID" ]]; then
        # A user of a container may have no name here.
        as_user=(setpriv --reuid "$user" --regid "$user" --clear-groups)
        sudo=(sudo "${as_user[@]}")
        if [[ -n $name ]]; then as_user=(runuser -u "$name" --) sudo=(sudo -u "$name"); fi
    fi
    if [[ -n $process ]] && ((!next_start)); then
        directory=$process/cwd
        mapfile -t options < <(tr '\0' '\n' <"$process/cmdline" | grep -E '^-Dtidemark\.')
    fi
    if java=$(broker_java); then
        echo 'Testing the settings, and the connection to each node:'
        # A relative path in the settings starts at the broker's working directory.
        if (cd "$directory" &&
            LC_ALL=$java_locale "${as_user[@]}" "$java" "${options[@]}" -jar "$1" "$conf" </dev/null); then
            return
        fi
        echo 'WARNING: the test has failed. The plug-in stays installed. Correct the cause first, and repeat the test with:' >&2
    else
        java=java
        echo "WARNING: no Java was found, so the connection was not tested. Test it with the broker's Java:" >&2
    fi
    echo " $(printf ' %q' "${sudo[@]}" "$java" "${options[@]}" -jar "$1" "$conf")" >&2
}
