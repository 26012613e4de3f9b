#!/usr/bin/env bash
# Writes the chart's generated Secrets. It runs in a Job, because Helm prints and stores everything that a template renders.
# It prints no key. The image need have only bash and OpenSSL.
#
# Each argument is a step: tls-client, tls-raft, accounts, broker or monitor. The Secrets that exist are mounted below the working
# directory, so a second attempt continues the first. templates/secrets.yaml sets the variables.
# shellcheck disable=SC2154
set -euo pipefail
shopt -s inherit_errexit
umask 077

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

die() {
    echo "$1" >&2
    exit 1
}

# Runs OpenSSL, which reports its progress on standard error.
ssl() { # ARGUMENT...
    openssl "$@" 2>"$work/errors" || die "openssl $1 has failed: $(<"$work/errors")"
}

# Prints the status code of a request to Kubernetes. The response's body can have keys.
request() { # METHOD PATH CONTENT-TYPE BODY
    local host=$KUBERNETES_SERVICE_HOST verify=-verify_hostname status=''
    [[ $host == *[a-z]* && $host != *:* ]] || verify=-verify_ip
    [[ $host != *:* ]] || host=[$host]
    printf '%s\r\n' "$1 /api/v1/namespaces/$NAMESPACE/$2 HTTP/1.1" "Host: $host" "Authorization: Bearer $(<api/token)" \
        "Content-Type: $3" "Content-Length: ${#4}" 'Connection: close' '' >"$work/request"
    printf %s "$4" >>"$work/request"
    # OpenSSL also fails if a server closes the connection without notice, so the response decides.
    timeout 60 openssl s_client -quiet -verify_quiet -verify_return_error -CAfile api/ca.crt "$verify" "$KUBERNETES_SERVICE_HOST" \
        -connect "$host:$KUBERNETES_SERVICE_PORT" <"$work/request" >"$work/response" 2>"$work/errors" || [[ -s $work/response ]] ||
        die "cannot reach Kubernetes at $host:$KUBERNETES_SERVICE_PORT. Let this pod connect to it. $(<"$work/errors")"
    read -r _ status _ <"$work/response" || die "Kubernetes at $host:$KUBERNETES_SERVICE_PORT has sent no response."
    echo "$status"
}

# Stores files as a Secret. With "create", it never changes one that exists.
store() { # create|update SECRET FILE...
    local file data='' body status
    for file in "${@:3}"; do data+="${data:+,}\"${file##*/}\":\"$(base64 -w 0 "$file")\""; done
    printf -v body '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"%s","labels":{%s},"annotations":{%s}},"data":{%s}}' \
        "$2" "\"tidemark.io/generated-for\":\"$RELEASE\"" "\"tidemark.io/domain\":\"$DOMAIN\"" "$data"
    status=$(request POST secrets application/json "$body")
    if [[ $status == 409 && $1 == update ]]; then status=$(request PATCH "secrets/$2" application/merge-patch+json "$body"); fi
    [[ $status == 20[01] ]] ||
        die "Kubernetes has rejected the Secret $2 with the status $status. Check the Job's Role and the namespace's quota and policies."
    echo "Wrote the Secret $2."
}

# Prints the directory with a Secret's files: those of this run, or else the mounted ones.
files_of() { # VOLUME
    if [[ -d $work/$1 ]]; then echo "$work/$1"; else echo "$1"; fi
}

certify() { # PATH-WITHOUT-SUFFIX COMMON-NAME EXTENSIONS OPTION-OF-X509...
    mkdir "${1%/*}"
    ssl genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out "$1.key"
    ssl req -new -config /dev/null -key "$1.key" -subj "/CN=$2" -out "$work/csr"
    printf '%b\n' "$3" >"$work/extensions"
    ssl x509 -req -sha256 -in "$work/csr" -extfile "$work/extensions" -set_serial "0x$(ssl rand -hex 15)" -out "$1.crt" "${@:4}"
}

# Each port has its own CA, so that no client's certificate can be valid on the Raft port.
issue() { # tls-client|tls-raft
    local ca=$1-ca names
    if [[ ! -e $ca/ca.key ]]; then
        ca=$work/$ca
        certify "$ca/ca" "Tidemark $1 CA" 'basicConstraints=critical,CA:TRUE\nkeyUsage=critical,keyCertSign\nsubjectKeyIdentifier=hash' \
            -signkey "$ca/ca.key" -days 7300
        store create "$NAME-generated-$1-ca" "$ca"/ca.{crt,key}
    fi
    # The wildcard covers the pods of any later "replicas", and loopback covers "kubectl port-forward".
    names="subjectAltName=DNS:*.$DOMAIN,DNS:localhost,DNS:${HOSTS//,/,DNS:},IP:127.0.0.1"
    certify "$work/$1/tls" "$NAME" "basicConstraints=critical,CA:FALSE\nextendedKeyUsage=serverAuth,clientAuth\n$names" \
        -CA "$ca/ca.crt" -CAkey "$ca/ca.key" -days 3650
    cp "$ca/ca.crt" "$work/$1"
    store update "$NAME-generated-$1" "$work/$1"/*
}

add_account() { # ACCOUNT ENTRY [FILE-FOR-ITS-KEY]
    local key
    key=$(ssl rand -hex 24)
    printf '%s\n' "$1.secretKey=$key" "$1.$2" >>"$work/accounts/accounts.conf"
    [[ -z ${3:-} ]] || printf %s "$key" >"$work/accounts/$3"
}

make_accounts() {
    [[ ! -e accounts/accounts.conf ]] || return 0
    mkdir "$work/accounts"
    add_account "$ADMIN" '*@*=ADMIN' admin.secret
    add_account backup '*@*=GET' backup.secret
    add_account broker 'brokers=*'
    add_account monitor '*@*=GET'
    [[ $ADMITS_ANONYMOUS != true ]] || echo 'anonymous.*@*=ADMIN' >>"$work/accounts/accounts.conf"
    store create "$NAME-generated-accounts" "$work/accounts"/*
}

# Writes an account's secret key to a file, if the generated accounts have one.
copy_key() { # ACCOUNT FILE
    local accounts key
    accounts=$(files_of accounts)/accounts.conf
    [[ -e $accounts ]] || return 0
    key=$(sed -nE "/^\\s*$1\\.secretKey\\s*=\\s*(\\S+).*/{s//\\1/p;q}" "$accounts")
    [[ -z $key ]] || printf %s "$key" >"$2"
}

# Brokers and Prometheus get copies of only their own credentials.
copy() { # broker|monitor
    local copies=$work/$1 ca
    mkdir "$copies"
    if [[ $1 == broker ]]; then
        ca=tls-client/ca.crt
        [[ $BROKERS_TRUST_GENERATED_CA != true ]] || ca=$(files_of tls-client)/ca.crt
        [[ ! -e $ca ]] || cp "$ca" "$copies"
        copy_key broker "$copies/broker.secret"
    else
        printf monitor >"$copies/username"
        copy_key monitor "$copies/password"
    fi
    store update "$NAME-$1" "$copies"/*
}

for step; do
    case $step in
    tls-client | tls-raft) issue "$step" ;;
    accounts) make_accounts ;;
    broker | monitor) copy "$step" ;;
    *) die "unknown step $step" ;;
    esac
done
