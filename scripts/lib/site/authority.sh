# shellcheck shell=bash
# The directory authority/ of a site, which has its lists, keys and secrets. Source this file, and call it in the site.

readonly certificate_days=365 ca_days=3650

# Prints a list that a person may have edited, without comments, blank lines and outer spaces.
lines() { # FILE
    tr '\r' '\n' <"$1" | LC_ALL=C sed $'1s/^\xef\xbb\xbf//; s/#.*//' | awk 'NF { $1 = $1; if (!seen[$0]++) print }'
}

check_list() { # FILE PATTERN EXAMPLE
    local line
    [[ -n $(lines "$1") ]] || die "$1 is empty, expected lines such as '$3'." 2
    if line=$(lines "$1" | grep -avE "^$2\$"); then die "$1 has '$line', expected lines such as '$3'. Correct or delete that line." 2; fi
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
        while [[ -e authority/n$number.key ]] || grep -q "^n$number " authority/nodes; do number=$((number + 1)); done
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
    generate "$name.csr" req -new -key "$name.key" -subj "/O=Tidemark $(<authority/id)/CN=$1"
    printf '%b\n' "$2" >"$name.ext"
    generate "$name.crt" x509 -req -sha256 -in "$name.csr" -extfile "$name.ext" -set_serial "0x$(openssl rand -hex 15)" "${@:3}"
    rm "$name.csr" "$name.ext"
}

# The Raft port has a CA of its own, because its certificates make a peer a member.
open_authority() {
    local ca
    touch authority/{nodes,brokers,people,more-accounts.conf}
    [[ -e authority/id ]] || generate authority/id rand -hex 8
    for ca in ca raft-ca; do
        [[ -e authority/$ca.crt ]] ||
            certify "$ca" 'basicConstraints=critical,CA:TRUE\nkeyUsage=critical,keyCertSign' -signkey "authority/$ca.key" -days $ca_days
    done
}

issue() { # CA NAME HOST RENEW
    local kind=DNS
    if [[ -e authority/$2.crt && $4 == 0 ]] && grep -qsxF "$3" "authority/$2.host"; then return; fi
    [[ $3 == *[A-Za-z]* ]] || kind=IP
    certify "$2" "subjectAltName=$kind:$3\\nextendedKeyUsage=serverAuth,clientAuth" \
        -CA "authority/$1.crt" -CAkey "authority/$1.key" -days $certificate_days
    echo "$3" >"authority/$2.host"
}

account() { # NAME PERMISSION
    [[ -e authority/$1.secret ]] || generate "authority/$1.secret" rand -hex 20
    printf '%s\n' "$1.secretKey=$(<"authority/$1.secret")" "$1.$2"
}

accounts_file() {
    local name
    echo "# Written by bin/site. Add further accounts to the site's authority/more-accounts.conf, and not here."
    while read -r name; do account "$name" '*@*=ADMIN'; done < <(lines authority/people)
    account broker "brokers=$(lines authority/brokers | paste -sd, -)"
    account monitor '*@*=GET'
    LC_ALL=C sed $'1s/^\xef\xbb\xbf//' authority/more-accounts.conf
}
