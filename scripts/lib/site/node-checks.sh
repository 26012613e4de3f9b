# shellcheck shell=bash
# What a node's install script checks before it changes anything. Source this file.
# shellcheck disable=SC2034,SC2154 # the variables are shared with that script

# Whether the node must listen on all addresses, and then one of them on which to ask it.
binds_all=0 local_address=''

ask() { # PATH OPTION-OF-CURL...
    curl -fsS --noproxy '*' --max-time 10 --cacert "$here/ca.crt" ${local_address:+--connect-to "::$local_address:"} "${@:2}" "$page$1"
}

check_identity() {
    local other
    [[ ! -e $conf ]] || return 0
    for other in /etc/tidemark/n[0-9]*.conf; do
        [[ ! -e $other ]] || refuse "this host has the node $(basename "$other" .conf), and $node belongs on $host. Copy each directory to its own host."
    done
}

check_address() {
    local resolved own
    resolved=$(getent ahosts "$host" | awk '$1 !~ /:/ && !found++ { print $1 }') ||
        refuse "this host cannot resolve $host. Add it to DNS, or correct the site's authority/nodes."
    own=$(awk '/32 host LOCAL/ && last !~ /^127\./ { print last } { last = $2 }' /proc/net/fib_trie)
    # A loopback address is meant for one machine. A name that resolves to one is not.
    if [[ $host == 127.* || $host == localhost || -z $resolved ]] || grep -qxF "$resolved" <<<"$own"; then return; fi
    if [[ $resolved != 127.* ]] && ((!translated)) && ! grep -qs '^raftListenAddress=' "$conf" "$here/$node.conf"; then
        refuse "$node belongs on $host, which is not an address of this host. If that address is translated to this host, add --translated."
    fi
    binds_all=1 local_address=${own%%$'\n'*}
    [[ -n $local_address ]] || refuse 'this host has only loopback addresses, so no other host could reach the node. Connect it first.'
}

# Otherwise a response of that node would pass for this one's.
check_not_elsewhere() {
    if ! systemctl is-active --quiet "$unit" && local_address='' ask /health/live --max-time 3 &>/dev/null; then
        refuse "$node already responds at $page, but not from this host's service. Stop it there first."
    fi
}

check_accounts() {
    local report
    if [[ -e /etc/tidemark/accounts.conf ]] && ! sha256sum --check --status /etc/tidemark/accounts.sha256; then
        refuse "/etc/tidemark/accounts.conf was edited here. Put your lines into the site's authority/more-accounts.conf, write the site again, and delete this file just before you install."
    fi
    report=$("$package/bin/tidemark" accounts check "$here/accounts.conf" 2>&1) ||
        refuse "$report"$'\n'"Correct the site's authority/more-accounts.conf, and write the site again."
}

check_staged_settings() {
    local staged_accounts=()
    systemctl is-active --quiet "$unit" || return 0
    # Only before a restart, because --check reads the installed keys, which a run may be meant to repair. 0.6.0 has no --check.
    ((upgrade)) || { [[ $package -ef /opt/tidemark-$version ]] && ! cmp -s "$conf" "$conf.tidemark-new"; } || return 0
    # The installed accounts are about to be replaced, and may have been deleted for that.
    if grep -qE '^\s*accountsPath\s*=\s*/etc/tidemark/accounts\.conf\s*$' "$conf.tidemark-new"; then
        staged_accounts=(TIDEMARK_ACCOUNTS_PATH=/etc/tidemark/accounts.conf.tidemark-new)
    fi
    env "${staged_accounts[@]}" "$package/bin/server" --check "$conf.tidemark-new" >/dev/null ||
        refuse "$node would not start again. Correct $conf, or $here/$node.conf."
}

# A single node has no majority to keep.
check_majority() {
    local secret members voters ready anyway="To accept an outage, first run: systemctl stop $unit."
    systemctl is-active --quiet "$unit" || return 0
    sleep 4 # a member counts as reachable for 3 s after its last response
    secret=$(sed -n 's/^monitor\.secretKey=//p' /etc/tidemark/accounts.conf "$here/accounts.conf" 2>/dev/null) || true # the first may be missing
    members=$(ask /api/v1/cluster --config - <<<"user = monitor:${secret%%$'\n'*}" 2>&1) ||
        refuse "cannot ask $node whether the cluster can spare it ($members). $anyway"
    read -r voters ready < <(awk -v RS='{' -v own="\"name\":\"$node\"" '
        /"voter":true/ { voters++; ready += !index($0, own) && /"role":"(LEADER|FOLLOWER)"/ && /"reachable":true/ && !/"behind":[0-9][0-9][0-9][0-9]/ }
        END { print voters + 0, ready + 0 }' <<<"$members")
    ((voters <= 1 || 2 * ready > voters)) ||
        refuse "without $node, only $ready of the $voters voters would be ready, so its restart would stop the cluster. See 'tidemark cluster status', and first start or add the others. $anyway"
}
