# shellcheck shell=bash
# What a node's install script checks before it changes anything. Source this file.
# shellcheck disable=SC2034,SC2154 # the variables are shared with that script

# If the node cannot listen on $host: the options that adapt its settings, and the address at which to ask it.
advertise=() local_address=''

# The host may keep an older release, so the checks run in this directory's own command line.
unpack_tool() {
    work=$(mktemp -d)
    temporary+=("$work")
    if [[ ! -e $here/package.tar && -d /opt/tidemark-$version ]]; then
        ln -s "/opt/tidemark-$version/bin" "$work/bin"
    else
        unpack "$work" --exclude lib/server bin lib
    fi
}

tool() { # COMMAND ARGUMENT...
    TIDEMARK_CACHE_DIR=off bash "$work/bin/tidemark" site "$@"
}

# Call it only in an assignment, where its failure ends the script.
setting() { # KEY FILE
    tool get "$1" "$2" || refuse "cannot read $2. Correct the cause above."
}

request() { # PATH OPTION-OF-CURL...
    curl -fsS --noproxy '*' --connect-timeout 5 --max-time 10 --cacert "$here/ca.crt" "${@:2}" "$page$1"
}

# A running node may still have earlier settings, with which it listens on $host.
ask() { # PATH OPTION-OF-CURL...
    if [[ -n $local_address ]] && request "$@" --connect-to "::$local_address:"; then return; fi
    request "$@"
}

is_running() {
    systemctl is-active --quiet "$unit"
}

page_responds() {
    request /health/live --max-time 3 &>/dev/null
}

# Prints the name of another node on this host, if there is one.
other_node() {
    local file
    for file in /etc/tidemark/n[0-9]*.conf; do
        if [[ -e $file && $file != "$conf" ]]; then basename "$file" .conf && return; fi
    done
}

# Prints the settings that the node will get: the site's, unless the installed ones were edited.
base_settings() {
    if [[ -e $conf ]] && ! cmp -s "$conf" "$conf.site"; then echo "$conf"; else echo "$here/$node.conf"; fi
}

check_place() {
    local kind chosen=''
    kind=$(tool address "$host" --among "$servers") || refuse "cannot check $host. Correct the cause above."
    if [[ $kind != own ]]; then
        chosen=$(setting raftListenAddress "$here/$node.conf")
        [[ -n $chosen || ! -e $conf ]] || chosen=$(setting raftListenAddress "$conf")
    fi
    [[ -e $conf ]] || check_other_node
    # Otherwise a response of that node would pass for this one's.
    if ! is_running && page_responds; then
        refuse "$node already responds at $page, but not from this host's service. Stop it there first."
    fi
    [[ $kind == own ]] || check_translation "$kind" "$chosen"
}

check_other_node() {
    local other
    other=$(other_node)
    [[ -z $other ]] ||
        refuse "this host has the node $other, and $node belongs on $host. Copy each directory to its own host."
}

check_translation() { # KIND-OF-ADDRESS RAFT-LISTEN-ADDRESS
    if [[ $1 != loopback && -z $2 ]] && ((!translated)); then
        # The service's environment can set the addresses too.
        if is_running && page_responds; then return; fi
        refuse "$node belongs on $host, which is not an address of this host." \
            'If that address is translated to this host, add --translated.'
    fi
    advertise=(--advertise "$host")
    local_address=$(setting httpAddress "$(base_settings)")
    case $local_address in '' | 0.0.0.0 | :: | "$host") local_address=127.0.0.1 ;; esac
}

check_accounts() {
    local report
    if [[ -e $accounts ]] && ! sha256sum --check --status /etc/tidemark/accounts.sha256; then
        refuse "$accounts was edited here. Put your lines into the site's authority/more-accounts.conf," \
            'write the site again, and delete this file just before you install.'
    fi
    report=$("$package/bin/tidemark" accounts check "$here/accounts.conf" 2>&1) ||
        refuse "$report"$'\n'"Correct the site's authority/more-accounts.conf, and write the site again."
}

check_majority() {
    local secret report anyway="To accept an outage, first run: systemctl stop $unit."
    is_running || return 0
    # The node does not know a rotated secret yet. Its own file may have been deleted for this run.
    if [[ -e $accounts ]]; then
        secret=$(setting monitor.secretKey "$accounts")
    else
        secret=$(plain "$here/monitor.secret")
    fi
    echo "user = monitor:$secret" >"$work/login"
    sleep 4 # a member counts as reachable for 3 s after its last response
    report=$(ask /api/v1/cluster --config "$work/login" --output "$work/cluster.json" 2>&1) ||
        refuse "cannot ask $node whether the cluster can spare it ($report). $anyway"
    tool check-restart "$node" "$work/cluster.json" || refuse "$node was not restarted. $anyway"
}

# Prints the variables of the service, which override its settings, one per line.
service_environment() {
    local line
    line=$(systemctl show --property Environment "$unit")
    xargs -r printf '%s\n' <<<"${line#Environment=}"
}

check_staged_settings() {
    local path environment=()
    is_running || return 0
    # Only before a restart, because --check reads the installed keys, which a run may be meant to repair.
    if ((!upgrade)) && cmp -s "$conf" "$conf.tidemark-new"; then return; fi
    # The installed accounts are about to be replaced, and may have been deleted for that.
    path=$(setting accountsPath "$conf.tidemark-new")
    [[ $path != "$accounts" ]] || environment=("TIDEMARK_ACCOUNTS_PATH=$accounts.tidemark-new")
    mapfile -t -O "${#environment[@]}" environment < <(service_environment)
    env "${environment[@]}" "$package/bin/server" --check "$conf.tidemark-new" >/dev/null ||
        refuse "$node would not start again. Correct $conf, or $here/$node.conf."
}
