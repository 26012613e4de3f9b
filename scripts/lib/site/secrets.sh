# shellcheck shell=bash
# The accounts of a site. In authority/, each has NAME.secret, and during a rotation NAME.previous. Source this file.
# shellcheck disable=SC2154 # bin/site sets the variables

removed_people=''

account_names() {
    { printf '%s\n' ops broker monitor && lines authority/people; } | sort -u
}

is_listed() { # LINE LINES
    grep -qxF -- "$1" <<<"$2"
}

# Whether this run ends the secret in a file, which may therefore be missing.
is_given_up() { # FILE
    case $1 in
    *.previous) ((revoke)) ;;
    *.secret) is_listed "${1%.*}" "$rotated" || ! is_listed "${1%.*}" "$(account_names)" ;;
    *) false ;;
    esac
}

remove_unlisted_people() {
    local name
    for name in $(lines authority/generated | sed -n 's/\.secret$//p' | grep -xE "$name_pattern"); do
        if is_listed "$name" "$(account_names)"; then continue; fi
        removed_people+=" $name"
        rm -f "authority/$name".{secret,previous}
        # Each person's directory has that secret too.
        rotated+=$'monitor\n'
    done
}

update_secrets() {
    local name
    remove_unlisted_people
    rotated=$(sort -u <<<"$rotated")
    for name in $rotated; do
        is_listed "$name" "$(account_names)" ||
            fail 2 "--rotate has $name, expected one of: $(account_names | paste -sd' ' -). Nothing was written."
        [[ ! -e authority/$name.previous || $revoke == 1 ]] ||
            fail 2 "$name needs a new secret, but its last rotation is unfinished." \
                'Add --revoke, which ends both of its secrets. Nothing was written.'
        ! grep -qs '[[:alnum:]]' "authority/$name.secret" || mv "authority/$name".{secret,previous}
        rm -f "authority/$name.secret"
    done
    ((!revoke)) || rm -f authority/*.previous
    for name in $(account_names); do
        [[ -s authority/$name.secret ]] || generate "authority/$name.secret" rand -hex 20
    done
}

print_rotations() {
    local name next
    [[ -z $removed_people ]] || echo "Removed$removed_people, whose directory also had the secret of monitor."
    for name in $rotated; do
        case $name in
        broker) next='and then the brokers, which need no restart' ;;
        monitor) next="then the backups' host, and then give it to Prometheus" ;;
        *) next="and then that operator's directory" ;;
        esac
        echo "$name has a new secret. Install the nodes first, $next."
        [[ -e authority/$name.previous ]] ||
            echo "Installing the nodes LOCKS OUT all that use $name, until they have that secret."
    done
    for name in $(account_names); do
        [[ ! -e authority/$name.previous ]] ||
            echo "The previous secret of $name is STILL VALID." \
                'Once nothing needs it, run this with --revoke, and install the nodes again.'
    done
}

secret_in() { # FILE
    without_mark "$1" | LC_ALL=C tr -d '\r\n'
}

account() { # NAME PERMISSION
    echo "$1.secretKey=$(secret_in "authority/$1.secret")"
    [[ ! -e authority/$1.previous ]] || echo "$1.previousSecretKey=$(secret_in "authority/$1.previous")"
    echo "$1.$2"
}

accounts_file() {
    local name
    echo "# Written by bin/site. Add further accounts to the site's authority/more-accounts.conf, and not here."
    while read -r name; do account "$name" '*@*=ADMIN'; done < <(lines authority/people)
    account broker "brokers=$(lines authority/brokers | paste -sd, -)"
    account monitor '*@*=GET'
    without_mark authority/more-accounts.conf
}
