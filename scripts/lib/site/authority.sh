# shellcheck shell=bash
# The directory authority/ of a site, which has its lists and keys. Source this file, and call it in the draft.
# shellcheck disable=SC2154 # bin/site sets the variables

readonly certificate_days=365 ca_days=3650

# Prints a list that a person may have edited, without comments, blank lines and outer spaces.
lines() { # FILE
    without_mark "$1" | tr '\r' '\n' | LC_ALL=C sed 's/#.*//' | awk 'NF { $1 = $1; if (!seen[$0]++) print }'
}

check_list() { # FILE PATTERN EXAMPLE
    local line
    [[ -n $(lines "$1") ]] || fail 2 "$1 is empty, expected lines such as '$3'."
    if line=$(lines "$1" | grep -avE "^$2\$"); then
        fail 2 "$1 has '$line', expected lines such as '$3'. Correct or delete that line."
    fi
}

check_text() { # FILE
    (($(LC_ALL=C tr -cd '\000' <"$1" | wc -c) == 0)) ||
        fail 2 "$site/${1#../} is UTF-16 or damaged. Save it as UTF-8. Nothing was written."
}

add_lines() { # FILE LINES
    local line
    while read -r line; do
        if [[ -z $line ]] || grep -qxF -- "$line" <<<"$(lines "$1")"; then continue; fi
        [[ -z $(tail -c 1 "$1") ]] || echo >>"$1"
        printf '%s\n' "$line" >>"$1"
    done <<<"$2"
}

# A removed node's key remains, so that its name is never given to another host.
add_nodes() { # HOSTS
    local host number=1
    for host in $1; do
        if lines authority/nodes | cut -d' ' -f2 | grep -qixF "$host"; then continue; fi
        while [[ -e authority/n$number.key ]] || grep -q "^n$number " <<<"$(lines authority/nodes)"; do
            number=$((number + 1))
        done
        add_lines authority/nodes "n$number $host"
    done
}

# Writes OpenSSL's output to a file, completely or not at all.
generate() { # FILE ARGUMENT...
    local errors
    errors=$(openssl "${@:2}" 2>&1 >"$1.new") || die "openssl cannot write $1: $errors"
    mv "$1.new" "$1"
}

certify() { # NAME EXTENSIONS OPTION-OF-X509...
    local name=authority/$1
    if [[ ! -e $name.key ]]; then
        generate "$name.key" genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve
    fi
    generate "$name.csr" req -new -key "$name.key" -subj "/O=Tidemark $(lines authority/id)/CN=$1"
    printf '%b\n' "$2" >"$name.ext"
    generate "$name.crt" x509 -req -sha256 -in "$name.csr" -extfile "$name.ext" \
        -set_serial "0x$(openssl rand -hex 15)" "${@:3}"
    rm "$name.csr" "$name.ext"
}

# The Raft port has a CA of its own, because its certificates make a peer a member.
create_authority() { # PORT
    local ca
    touch authority/{nodes,brokers,people,more-accounts.conf,generated,runs}
    echo "$1" >authority/port
    generate authority/id rand -hex 8
    for ca in ca raft-ca; do
        certify "$ca" 'basicConstraints=critical,CA:TRUE\nkeyUsage=critical,keyCertSign' \
            -signkey "authority/$ca.key" -days $ca_days
    done
}

# Prints the files that the hosts depend on, beside those of every site. A later run must not make them again.
list_generated() {
    lines authority/nodes | awk '{ print $1 ".key"; print "raft-" $1 ".key" }'
    lines authority/people | sed 's/$/.secret/'
    find authority -name '*.previous' | sed 's|.*/||'
}

# A site of 0.6.0 has neither that list nor one of its runs.
adopt_older_site() {
    generate authority/runs rand -hex 4
    {
        find authority -name '*.host' -o -name '*.secret' | sed 's|.*/||; s/host$/key/'
        find .. -maxdepth 1 -type d -name 'operator-*' | sed 's|^\.\./operator-||; s/$/.secret/'
    } >authority/generated
}

# Whether a missing file may be made again, because no running node, broker or backup needs the earlier one.
is_replaceable() { # FILE
    case $1 in
    n[0-9]*.key | raft-n[0-9]*.key) [[ ! -e authority/$1 && (! -e authority/${1%.key}.crt || $renew == 1) ]] ;;
    ops.secret | broker.secret | monitor.secret) false ;;
    *.secret) [[ ! -e authority/$1 ]] ;;
    *) false ;;
    esac
}

# Prints the files that this run needs, each after a blank.
missing_files() {
    local file made
    for file in generated people more-accounts.conf; do [[ -e authority/$file ]] || printf ' %s' "$file"; done
    touch authority/{generated,people,more-accounts.conf}
    made=$({ echo ops.secret && lines authority/generated; } | sort -u)
    for file in id port runs nodes brokers {ca,raft-ca}.{key,crt} {broker,monitor}.secret $made; do
        if grep -qs '[[:alnum:]*]' "authority/$file" || is_given_up "$file"; then continue; fi
        if is_replaceable "$file"; then
            warn "$site/authority lacks $file, so it gets a new one. Install the nodes, and the directory that had it."
        else
            printf ' %s' "$file"
        fi
    done
}

fits_key() { # CERTIFICATE
    [[ $(openssl x509 -in "$1" -noout -pubkey 2>&1) == "$(openssl pkey -in "${1%.crt}.key" -pubout 2>&1)" ]]
}

check_authority() {
    local file missing
    [[ -e authority/generated || -e authority/runs ]] || adopt_older_site
    for file in authority/{id,port,runs,generated,nodes,brokers,people,*.conf,*.secret,*.previous,*.host}; do
        [[ ! -e $file ]] || is_given_up "${file#*/}" || check_text "$file"
    done
    missing=$(missing_files)
    [[ -z $missing ]] ||
        fail 1 "$site/authority lacks$missing. The hosts depend on that, so put it back from your copy." \
            '--rotate NAME replaces a secret that is lost for good, and more-accounts.conf may be empty.' \
            'Nothing was written.'
    check_list authority/runs '[0-9a-f]{8}' 3fa85f64
    check_list authority/port '[1-9][0-9]{3,4}' 7911
    for file in authority/{ca,raft-ca,n[0-9]*,raft-n[0-9]*}.crt; do
        [[ ! -e $file || ! -e ${file%.crt}.key ]] || fits_key "$file" ||
            fail 1 "$site/$file does not fit its key. Put both back from your copy. Nothing was written."
    done
}

issue() { # CA NAME HOST RENEW
    local kind=DNS
    if [[ $4 == 0 && -e authority/$2.crt && -e authority/$2.host && $3 == "$(lines "authority/$2.host")" ]]; then
        return
    fi
    [[ $3 == *[A-Za-z]* ]] || kind=IP
    certify "$2" "subjectAltName=$kind:$3\\nextendedKeyUsage=serverAuth,clientAuth" \
        -CA "authority/$1.crt" -CAkey "authority/$1.key" -days $certificate_days
    echo "$3" >"authority/$2.host"
}
