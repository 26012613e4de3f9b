# shellcheck shell=bash
# Writes the hosts' directories of a site. Source this file, and call it in the draft, whose parent is the site.
# shellcheck disable=SC2154 # bin/site sets the variables

# Starts a host's directory. Its install script reads site.env.
begin_directory() { # DIRECTORY ROLE VARIABLE=VALUE...
    local setting library runs
    mkdir -p "$1"
    cp "$scripts/lib/site/install-$2" "$1/install"
    chmod 700 "$1/install"
    for library in "$scripts/lib/java.sh" "$scripts/lib/site/"{host.sh,"$2"-*.sh}; do
        [[ ! -e $library ]] || cp "$library" "$1"
    done
    cp authority/ca.crt "$1"
    runs=$(lines authority/runs | paste -sd, -)
    for setting in "id=$(lines authority/id)" "runs=$runs" "version=$version" "servers=$servers" "${@:3}"; do
        printf '%s=%q\n' "${setting%%=*}" "${setting#*=}"
    done >"$1/site.env"
    [[ $2 == broker ]] || ln -f authority/package.tar "$1/package.tar"
}

write_node() { # NAME HOST
    begin_directory "$1" node "node=$1" "host=$2" "page=https://$2:$((port + 2))"
    issue ca "$1" "$2" "$renew"
    issue raft-ca "raft-$1" "$2" "$renew"
    accounts_file >"$1/accounts.conf"
    cp authority/{"$1","raft-$1"}.{crt,key} authority/{raft-ca.crt,ops.secret,monitor.secret} "$1"
    if [[ -s ../$1/$1.conf && -s ../authority/$1.host ]]; then
        updated_settings "$@" >"$1/$1.conf"
    else
        new_settings "$@" >"$1/$1.conf"
    fi
    row "$1" "$2" "sudo $1/install"
}

# Copies the earlier settings, and replaces only the lines that new_settings wrote. The workstation needs no Java, so
# this does not interpret the file.
updated_settings() { # NAME HOST
    local LC_ALL=C file=../$1/$1.conf line earlier found=0
    local one_line=$'^(\xef\xbb\xbf)?[[:blank:]]*members[[:blank:]]*=[^\r\\]*\r?$'
    check_text "$file"
    earlier=$(lines "../authority/$1.host")
    while IFS= read -r line || [[ -n $line ]]; do
        [[ ! $line =~ $one_line ]] || { line=members=$members && found=1; }
        case ${line//[[:space:]]/} in
        "listenAddress=$earlier" | "httpAddress=$earlier") line=${line/"$earlier"/$2} ;;
        esac
        printf '%s\n' "$line"
    done <"$file"
    ((found)) || fail 2 "$site/$1/$1.conf has no line members=... Write that setting on one line that ends in LF," \
        'or delete the file and lose its edits. Nothing was written.'
}

new_settings() { # NAME HOST
    cat <<END
# /opt/tidemark/conf/tidemark.conf describes all settings. Your edits are kept, except those of "members".
nodeId=$1
members=$members
waitWhenEmpty=true
storePathRootDir=/var/lib/tidemark/$1
listenAddress=$2
listenPort=$port
httpAddress=$2
httpPort=$((port + 2))

accountsPath=/etc/tidemark/accounts.conf
httpAuthentication=true
tls.server.mode=enforcing
tls.server.certPath=/etc/tidemark/tls/$1.crt
tls.server.keyPath=/etc/tidemark/tls/$1.key
tls.raft.enable=true
tls.raft.certPath=/etc/tidemark/tls/raft-$1.crt
tls.raft.keyPath=/etc/tidemark/tls/raft-$1.key
tls.raft.trustCertPath=/etc/tidemark/tls/raft-ca.crt
tls.http.enable=true
tls.http.certPath=/etc/tidemark/tls/$1.crt
tls.http.keyPath=/etc/tidemark/tls/$1.key
END
}

write_brokers() {
    begin_directory brokers broker "brokers=$(lines authority/brokers | paste -sd, -)"
    cp "$root/plugins/tidemark-broker-$version.jar" authority/broker.secret brokers
    row brokers 'each master and slave' 'sudo brokers/install ROCKETMQ_HOME BROKER_CONF'
}

write_operator() { # ACCOUNT
    local directory=operator-$1
    [[ $1 != ops ]] || directory=operator
    begin_directory "$directory" operator "account=$1"
    cp authority/{"$1",monitor}.secret "$directory"
    row "$directory" 'any host (optional)' "sudo $directory/install"
}

# Leaves out the scripts, and a node's settings, which a person may edit.
print_checksums() {
    find . -type f ! -name checksums ! -name install ! -name '*.sh' ! -name 'n[0-9]*.conf' \
        -exec openssl dgst -sha256 -r {} +
}

row() { printf '  %-16s %-23s %s\n' "$@"; }
