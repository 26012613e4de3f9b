# shellcheck shell=bash
# Stands in for the jar's commands on a host without Java, such as one whose broker runs in a container. It has no
# parser, so it takes only a file in which each line that matters is a plain KEY=VALUE. Source this file.
# shellcheck disable=SC2154 # the install script sets the variables

readonly plugin=io.tidemark.broker.TidemarkPlugin
readonly java_remedy="Name a Java 8 or newer, as in: sudo JAVA_HOME=/opt/jdk $0 ..."

check_plain_files() {
    local keys='(tidemark\w*|brokerName|storePathRootDir)' blanks='[ \t\f]*' continued='\\\r?\n'
    local other_form="^(?!$blanks$keys *=)(\\s|\\xef\\xbb\\xbf)*$keys"
    local in_continuation="^$blanks$keys.*$continued|$continued$blanks($keys|#)|\\\\\\r?\\z"
    local escaped_key='(?<!\\\n)(?<!\\\r\n)^(?![ \t]*[#!])[^=\n]*\x5c'
    # The first pattern also finds UTF-16, and lines that end with a CR alone.
    if LC_ALL=C grep -qaP "\\x00|\\r.|$other_form" "$conf" ||
        LC_ALL=C grep -qazP "(?m)$in_continuation|$escaped_key" "$conf"; then
        refuse "no usable Java was found, and $conf has lines that are not plain KEY=VALUE." "$java_remedy"
    fi
    ! LC_ALL=C grep -qP '[^ -~]|\x5c' <<<"$files" ||
        refuse "no usable Java was found, and the name of $home is not plain ASCII." "$java_remedy"
    warn 'no usable Java was found, so the arguments are not compared with a running broker.' "$java_remedy"
}

plain_value() { # KEY
    local line
    line=$(grep -a "^\s*$1 *=" "$conf" | tail -n 1 | tr -d '\r') || true
    read -r line <<<"${line#*=}"
    echo "$line"
}

plain_plan() {
    local name chosen=$mode
    name=$(plain_value brokerName)
    plain_check_name "${name:-$HOSTNAME}"
    [[ -n $chosen ]] || chosen=$(plain_value tidemarkMode)
    [[ -n $chosen$(plain_value tidemarkServers) ]] || chosen=observe
    # The plug-in's default. A misspelt key might have meant the other mode.
    [[ -n $chosen ]] || grep -qaiE '^\s*tidemark.?mode' "$conf" || chosen=full
    [[ ${chosen,,} =~ ^(observe|full)$ ]] || refuse "cannot tell the mode of $conf. Choose one with --mode." 2
    grep -qixE 'true|false|' <<<"$(plain_value tidemarkStrict)" ||
        refuse "cannot tell whether tidemarkStrict in $conf is valid. Write true or false." 2
    printf '%s\n' "mode=${chosen,,}" process= 'advice=Now restart the broker.'
    if [[ -n $user ]]; then printf '%s\n' "user=$user" reason=; else plain_user; fi
}

plain_check_name() { # NAME
    local pattern
    while read -r pattern; do
        # shellcheck disable=SC2053 # a name may end in *
        if [[ $1 == $pattern ]]; then return; fi
    done <<<"${brokers//,/$'\n'}"
    refuse "the brokerName of $conf is $1, but the site has only $brokers." \
        'Add it with bin/site --brokers, and install the nodes again.'
}

# Root can read the secret whoever owns it, so root as the owner of a file proves nothing.
plain_user() {
    local store running
    store=$(plain_value storePathRootDir)
    running=$(broker_processes | xargs -r stat -c %u 2>/dev/null | sort -u) || true
    if [[ $store == /* && -d $store && ! -O $store && $EUID == 0 ]]; then
        stat -c $'user=%u\nreason=owns the broker\'s store' "$store"
    elif [[ -e $files/secret && (-z $running || ! -O $files/secret) ]]; then
        stat -c $'user=%u\nreason=has the secret of the earlier installation' "$files/secret"
    elif [[ -n $running ]]; then
        [[ $running != *$'\n'* ]] || refuse 'several users run brokers on this host. Name the right one with --user.' 2
        printf '%s\n' "user=$running" 'reason=runs a broker on this host'
    else
        stat -c $'user=%u\nreason=owns the settings file' "$conf"
    fi
}

plain_add_settings() {
    printf '%s\n' '# Tidemark' "tidemarkServers=$servers" "tidemarkMode=$mode" "tidemarkTlsTrust=$files/ca.crt" \
        tidemarkAccount=broker "tidemarkSecretKeyFile=$files/secret"
    without_lines '# Tidemark\r?$|\s*tidemark(Servers|Mode|TlsTrust|Account|SecretKey|SecretKeyFile) *=' "$conf"
}

plain_remove_settings() {
    grep -qa '^\s*tidemark' "$conf" ||
        grep -qsxF -e "$conf" -e "$(realpath --relative-base="$home" "$conf")" "$files/used-by" ||
        refuse "$conf has no settings of the plug-in. Name the file that the broker gets with -c."
    without_lines '# Tidemark\r?$|\s*tidemark\w+ *=' "$conf"
}

plain_add_listener() {
    [[ $(head -n 1 "$listeners" | tr -d '\r') == "$plugin" ]] || echo "$plugin"
    cat "$listeners"
}

plain_remove_listener() {
    without_lines "$plugin\\s*\$" "$listeners"
}

plain_other_users() {
    local other
    [[ -e $files/used-by ]] || return 0
    while read -r other; do
        (cd "$home" && [[ ! $other -ef $conf ]] && grep -lsE '^[^#!]*tidemarkServers' -- "$other") || continue
    done <<<"$(tr -d '\r' <"$files/used-by")"
}

# Copies a file without the lines that begin with a pattern. Unlike grep, it adds no final newline.
without_lines() { # PATTERN FILE
    local line pattern="^(${1//'\r'/$'\r'})"
    while IFS= read -r line; do
        [[ $line =~ $pattern ]] || printf '%s\n' "$line"
    done <"$2"
    [[ $line =~ $pattern ]] || printf %s "$line"
}
