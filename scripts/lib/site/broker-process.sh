# shellcheck shell=bash
# Compares the install script's arguments with the brokers that run on this host. Source this file.
# shellcheck disable=SC2154 # that script sets the variables

# The directory in /proc of the broker that runs from $home with $conf, if there is one.
process=''

# Prints the settings file on a broker's or a local proxy's command line.
conf_of() { # PROCESS
    local previous='' argument
    while IFS= read -rd '' argument; do
        if [[ $previous=$argument =~ ^(-c|--configFile|-bc|--brokerConfigPath)=(.*) || $argument =~ ^(--configFile|--brokerConfigPath)=(.*) ]]; then
            echo "${BASH_REMATCH[2]}"
        fi
        previous=$argument
    done <"$1/cmdline"
}

# A JVM keeps its jars open, whatever has become of the link through which it found them.
runs_from_home() { # PROCESS
    local jars=("$lib"/rocketmq-broker*.jar)
    [[ -n $(find -L "$1/fd" -maxdepth 1 -samefile "${jars[0]}" -print -quit 2>/dev/null) ]]
}

# Compares the content, because each installation replaces the file, and another broker's may have brought this jar.
runs_with_jar() { # JAR
    [[ -n $(find "$process/fd" -lname '*/tidemark-broker*.jar*' -exec cmp -s {} "$1" \; -print -quit 2>/dev/null) ]]
}

find_process() {
    local each used doubt=''
    while read -r each; do
        each=${each%/*}
        # Leaves out the shells that start the JVM, and processes that have ended meanwhile.
        grep -qsx java "$each/comm" || continue
        used=$(conf_of "$each") || continue
        if [[ -z $used ]] && grep -qsz ProxyStartup "$each/cmdline"; then continue; fi
        if [[ $each/$([[ $used == /* ]] && echo root || echo cwd)/$used -ef $conf ]]; then
            if runs_from_home "$each"; then process=$each && return; fi
            doubt="the broker that runs with $conf does not use the jars of $home. Name its directory."
        elif runs_from_home "$each"; then
            doubt="the broker that runs from $home gets ${used:-no file} with -c, and not $conf. Name the file that it gets."
        fi
    done < <(grep -lsxzE 'org\.apache\.rocketmq\.(broker\.Broker|proxy\.Proxy)Startup' /proc/[0-9]*/cmdline)
    [[ -z $doubt ]] || ((next_start)) || refuse "$doubt If both are right for a broker's next start, add --next-start." 2
}

# Sets `user` to a numeric id. Nothing but a running broker or an earlier installation tells who must read the secret.
choose_user() {
    local named=$user
    [[ $user =~ ^[0-9]*$ ]] || user=$(id -u -- "$named" 2>/dev/null) || refuse "there is no user $named. Name the one who runs the broker." 2
    if [[ -n $process && (-z $user || $next_start == 0) ]]; then
        [[ -z $user || $user == "$(stat -c %u "$process")" ]] ||
            refuse "the broker runs as $(stat -c %U "$process"), and not as $named. Omit --user, or add --next-start if that is to change." 2
        user=$(stat -c %u "$process")
    elif [[ -z $user ]]; then
        # Root also owns a secret that it has copied, or that 0.6.0 has installed by a guess.
        [[ ! -e $files/secret ]] || user=$(stat -c %u "$files/secret")
        ((user)) || refuse "no broker runs with $conf, so its user is not known. Name the user who will run it with --user." 2
    fi
}

# Only root can try it, and a user of a container may have no name here.
check_access() {
    local name
    if [[ -z $process && $EUID == 0 && -d $home/conf ]] && name=$(id -un "$user" 2>/dev/null); then
        runuser -u "$name" -- test -x "$home/conf" || refuse "the user $name cannot enter $home/conf, which gets the secret. Correct the permissions, or --user."
    fi
}

check_overrides() {
    local override
    if [[ -n $process ]] && ((!next_start)) && override=$(tr '\0' '\n' <"$process/cmdline" | grep -oE '^-Dtidemark\.(mode|servers|account|secretKey\w*|tlsTrust)'); then
        refuse "the broker runs with ${override//$'\n'/ }, which overrides $conf. Remove that from its JVM options, and add --next-start." 2
    fi
}
