# shellcheck shell=bash
# What the install scripts of a site share. They run on Linux, beside this file.

umask 022
PATH=$PATH:/usr/sbin:/sbin
here=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/lib/java.sh
source "$here/java.sh"

readonly site_record=/etc/tidemark/site
declare -A staged=() # the files that `commit` replaces, each with its method: rename or overwrite
temporary=()         # the directories to delete at the end
unpacked=''          # a release that `commit_with_package` moves into place

clean_up() {
    local target
    for target in "${!staged[@]}"; do rm -f "$target".tidemark-{new,old}; done
    ((${#temporary[@]} == 0)) || rm -rf "${temporary[@]}"
}

refuse() { # SENTENCE... [EXIT-CODE]
    [[ ${!#} == [0-9] ]] || set -- "$@" 1
    die "${*:1:$#-1} Nothing was changed." "${!#}"
}

warn() { # SENTENCE...
    printf 'WARNING: %s\n' "$*" >&2
}

# Prints a file without what Windows adds: a byte order mark, and a CR in each line.
plain() { # FILE
    without_mark "$1" | tr -d '\r'
}

refuse_damaged() { # NAME
    refuse "$here/$1 is incomplete or damaged. Copy the directory again." \
        'If you have changed a file on purpose, delete its line in checksums.'
}

# Checks the files whose lines in `checksums` grep selects.
check_files() { # ARGUMENT-OF-GREP...
    local sum name
    while read -r sum name; do
        [[ $sum =~ ^[0-9a-f]{64}$ && $name == '*./'?* && $name != *' '* ]] || refuse_damaged checksums
        name=${name#'*./'}
        [[ -f $here/$name && $(sha256sum <"$here/$name") == "$sum "* ]] || refuse_damaged "$name"
    done < <([[ ! -e $here/checksums ]] || plain "$here/checksums" | grep -a "$@")
}

# Leaves the package to `unpack`, because a host that has its release does not need it.
check_copy() {
    grep -qs '[0-9a-f]' "$here/checksums" || refuse_damaged checksums
    check_files -v -e '/package\.tar\s*$' -e '^\s*$'
}

unpack() { # DIRECTORY ARGUMENT-OF-TAR...
    check_files '/package\.tar\s*$'
    tar -xf "$here/package.tar" --no-same-owner -C "$@" ||
        refuse "cannot unpack $here/package.tar. Copy it again, or free space in $1."
}

# Writes a file beside its target. No target changes before `commit`, so a full disk changes none.
stage() { # OWNER[:GROUP] MODE SOURCE TARGET
    local new=$4.tidemark-new
    staged[$4]=rename
    if ! { install -D -m 600 "$3" "$new" && chown "$1" "$new" && chmod "$2" "$new"; }; then
        refuse "cannot write $4. Correct the cause above, or use sudo."
    fi
}

# A rename is one step, so that a running process reads either the old or the new file. It would leave a file's other
# hard links with the old content, so such a file is overwritten. Its blocks are kept, so that `roll_back` needs none.
replace() { # TARGET new|old
    if [[ ${staged[$1]} == overwrite ]]; then
        dd if="$1.tidemark-$2" of="$1" conv=notrunc status=none && truncate -r "$1.tidemark-$2" "$1"
    else
        mv -f "$1.tidemark-$2" "$1"
    fi
}

roll_back() { # TARGET...
    local target
    for target; do
        if [[ ! -e $target.tidemark-old ]]; then
            rm -f "$target"
        elif ! replace "$target" old; then
            staged=()
            die "cannot restore $target. Copy each FILE.tidemark-old to its FILE, and run this again: $*"
        fi
    done
}

# Replaces all staged files or none, and then runs COMMAND. No signal ends it halfway.
commit() { # COMMAND
    local target touched=()
    trap '' HUP INT TERM
    for target in "${!staged[@]}"; do
        rm -f "$target.tidemark-old"
        [[ ! -e $target ]] || cp -a "$target" "$target.tidemark-old" ||
            refuse "cannot keep a copy of $target. Correct the cause above."
    done
    for target in "${!staged[@]}"; do
        if replace "$target" new; then
            touched+=("$target")
        else
            [[ ${staged[$target]} == rename ]] || cmp -s "$target"{,.tidemark-old} || touched+=("$target")
            roll_back ${touched[@]+"${touched[@]}"}
            refuse "cannot replace $target. Correct the cause above."
        fi
    done
    "$1"
    for target in "${!staged[@]}"; do rm -f "$target".tidemark-{new,old}; done
    staged=()
    trap - HUP INT TERM
}

# A record has the ids of a site and of one run of bin/site. 0.6.0 wrote only the first, and its scripts expect no more.
recorded_run() { # RECORD
    local record='' run
    [[ ! -e $1 ]] || record=$(plain "$1") || return
    read -r _ run <<<"$record"
    echo "$run"
}

check_run() { # RECORD
    local run
    run=$(recorded_run "$1") || refuse "cannot read $1. Correct the cause above, or use sudo."
    [[ $runs == *"$run"* ]] ||
        refuse "$here is outdated, or from an older copy of the site. It could take back later changes." \
            'Copy the current directory here. If the current site is lost,' \
            "add the line $run to the older one's authority/runs, and run bin/site."
}

need_systemd() {
    [[ -d /run/systemd/system ]] ||
        die 'systemd does not run on this host. See docs/operating/containers.md for containers.'
}

check_host() {
    ((EUID == 0)) || die "this needs root. Run: sudo $0"
    check_copy
    # A service gets neither JAVA_HOME nor this shell's PATH.
    JAVA_HOME='' PATH=/usr/local/bin:/usr/bin:/bin java_home_with java >/dev/null ||
        refuse 'no Java 17 or newer was found. Install default-jre-headless on Debian,' \
            'openjdk-17-jre-headless on Ubuntu, or java-21-openjdk-headless on Red Hat.' \
            'Or link yours as /usr/local/bin/java.'
    if [[ -n $(find /etc/tidemark/ ! -type d 2>/dev/null) ]] && ! grep -qswF "$id" "$site_record"; then
        refuse '/etc/tidemark belongs to another site, or was written by hand.' \
            'Use another host, or first remove that installation.'
    fi
    [[ -L /opt/tidemark || ! -e /opt/tidemark ]] || refuse '/opt/tidemark is not a link. Move it away.'
}

# Sets `package` to the release that this host will run. Without UPGRADE, a host keeps its own: a new account must not
# change what the next restart runs.
stage_package() { # UPGRADE
    package=/opt/tidemark-$version
    if [[ -e /opt/tidemark && $1 == 0 ]]; then
        [[ /opt/tidemark -ef $package ]] ||
            echo "This host keeps $(readlink /opt/tidemark). Add --upgrade for $version."
        package=/opt/tidemark
    fi
    check_run "$site_record"
    [[ ! -d $package ]] || return 0
    package+=.new
    unpacked=$package
    temporary+=("$package")
    mkdir -p "$package"
    unpack "$package"
    chmod -R u=rwX,go=rX "$package"
}

stage_command() {
    stage root 644 <(echo "$id ${runs##*,}") "$site_record"
    stage root 644 <(echo "$servers") /etc/tidemark/servers
    stage root 644 "$here/ca.crt" /etc/tidemark/tls/ca.crt
    stage root 755 "$package/bin/lib/site/tidemark" /usr/local/bin/tidemark
}

stage_units() { # UNIT...
    local name
    getent passwd tidemark >/dev/null ||
        useradd --system --user-group --home-dir /var/lib/tidemark --shell /usr/sbin/nologin tidemark
    for name; do stage root 644 "$package/conf/systemd/$name" "/etc/systemd/system/$name"; done
}

activate_package() {
    [[ -z $unpacked ]] || mv "$unpacked" "/opt/tidemark-$version"
    [[ $package == /opt/tidemark ]] || ln -sfn "tidemark-$version" /opt/tidemark
}

commit_with_package() {
    commit activate_package
    # Red Hat's sudo does not search /usr/local/bin.
    [[ -e /usr/bin/tidemark ]] || ln -s /usr/local/bin/tidemark /usr/bin/tidemark 2>/dev/null ||
        echo '/usr/bin is read-only. If sudo does not find tidemark, write /usr/local/bin/tidemark.'
}

# Prints a user's present account or its secret, if any.
present() { # account|secret USER
    # shellcheck disable=SC2016 # the user's shell expands these
    runuser -u "$2" -- sh -c 'file=~/.config/tidemark/$0; ! test -e "$file" || cat "$file"' "$1" | plain -
}

# Writes as the user, who controls the links in the home directory.
give_account() { # USER ACCOUNT
    # shellcheck disable=SC2016 # the user's shell expands these
    runuser -u "$1" -- sh -ec '
        umask 077
        mkdir -p ~/.config/tidemark
        cd ~/.config/tidemark
        cat >secret
        echo "$0" >account' "$2" <"$here/$2.secret"
}

trap clean_up EXIT

# shellcheck disable=SC2034 # site.env sets these, and each script uses some
declare id='' runs='' version='' servers='' node='' host='' page='' brokers='' account=''
[[ -s $here/site.env ]] || refuse_damaged site.env
check_files '/site\.env\s*$'
# shellcheck source=/dev/null
source <(plain "$here/site.env")
