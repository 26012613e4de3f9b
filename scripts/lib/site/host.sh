# shellcheck shell=bash
# What the install scripts of a site share. They run on Linux, beside this file.

umask 022
PATH=$PATH:/usr/sbin:/sbin
here=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/lib/java.sh
source "$here/java.sh"
# shellcheck disable=SC2034 # site.env sets these, and each script uses some
declare id='' runs='' version='' servers='' node='' host='' page='' brokers='' account=''
# shellcheck source=/dev/null
source "$here/site.env"

declare -A staged=()
unpacked=''
trap 'for target in "${!staged[@]}"; do rm -f "$target.tidemark-new"; done; [[ -z $unpacked ]] || rm -rf "$unpacked"' EXIT

refuse() { # MESSAGE [EXIT-CODE]
    die "$1 Nothing was changed." "${2:-1}"
}

# Writes a file beside its target. No target changes before `commit`, so a full disk changes none.
stage() { # OWNER[:GROUP] MODE SOURCE TARGET
    staged[$4]=1
    if ! { install -D -m 600 "$3" "$4.tidemark-new" && chown "$1" "$4.tidemark-new" && chmod "$2" "$4.tidemark-new"; }; then
        refuse "cannot write $4. Correct the cause above, or use sudo."
    fi
}

# Replaces each file in one step, so that a running process reads either the old or the new one.
commit() {
    local target
    for target in "${!staged[@]}"; do mv -f "$target.tidemark-new" "$target"; done
    staged=()
}

check_copy() {
    (cd "$here" && sha256sum --check --quiet --strict checksums >&2) ||
        refuse "$here is incomplete or damaged. Copy it again. If you have changed that file on purpose, delete its line in checksums."
}

# The record has the ids of a site and of one run of bin/site. A node's script of 0.6.0 expects only the first, so it refuses too.
check_run() { # RECORD
    local run
    read -r _ run <"$1"
    [[ $runs == *"$run"* ]] ||
        refuse "$here is outdated, or from an older copy of the site. It would take back later changes. Copy the current directory here. If the current site is lost, add the line $run to the older one's authority/runs, and run bin/site."
}

need_systemd() {
    [[ -d /run/systemd/system ]] || die 'systemd does not run on this host. See docs/operating/containers.md for containers.'
}

check_host() {
    ((EUID == 0)) || die "this needs root. Run: sudo $0"
    check_copy
    # A service gets neither JAVA_HOME nor this shell's PATH.
    JAVA_HOME='' PATH=/usr/local/bin:/usr/bin:/bin java_home_with java >/dev/null ||
        refuse 'no Java 17 or newer was found. Install default-jre-headless on Debian, openjdk-17-jre-headless on Ubuntu, or java-21-openjdk-headless on Red Hat. Or link yours as /usr/local/bin/java.'
    if [[ -n $(find /etc/tidemark/ ! -type d 2>/dev/null) ]]; then
        grep -qswF "$id" /etc/tidemark/site ||
            refuse '/etc/tidemark belongs to another site, or was written by hand. Use another host, or first remove that installation.'
        check_run /etc/tidemark/site
    fi
    [[ -L /opt/tidemark || ! -e /opt/tidemark ]] || refuse '/opt/tidemark is not a link. Move it away.'
}

# Sets `package` to the release that this host will run. Without UPGRADE, a host keeps its own: a new account must not change
# what the next restart runs.
stage_package() { # UPGRADE
    package=/opt/tidemark-$version
    if [[ -e /opt/tidemark && $1 == 0 ]]; then
        [[ /opt/tidemark -ef $package ]] || echo "This host keeps $(readlink /opt/tidemark). Add --upgrade for $version."
        package=/opt/tidemark
    elif [[ ! -d $package ]]; then
        package+=.new
        unpacked=$package
        mkdir -p "$package"
        tar -xf "$here/package.tar" --no-same-owner -C "$package" || refuse "cannot unpack $here/package.tar. Copy it again, or free space in /opt."
        chmod -R u=rwX,go=rX "$package"
    fi
}

stage_command() {
    stage root 644 <(echo "$id ${runs##*,}") /etc/tidemark/site
    stage root 644 <(echo "$servers") /etc/tidemark/servers
    stage root 644 "$here/ca.crt" /etc/tidemark/tls/ca.crt
    stage root 755 "$package/bin/lib/site/tidemark" /usr/local/bin/tidemark
}

stage_units() { # UNIT...
    local name
    getent passwd tidemark >/dev/null || useradd --system --user-group --home-dir /var/lib/tidemark --shell /usr/sbin/nologin tidemark
    for name; do stage root 644 "$package/conf/systemd/$name" "/etc/systemd/system/$name"; done
}

commit_with_package() {
    [[ -z $unpacked ]] || mv "$unpacked" "/opt/tidemark-$version"
    [[ $package == /opt/tidemark ]] || ln -sfn "tidemark-$version" /opt/tidemark
    commit
    # Red Hat's sudo does not search /usr/local/bin.
    [[ -e /usr/bin/tidemark ]] || ln -s /usr/local/bin/tidemark /usr/bin/tidemark 2>/dev/null ||
        echo '/usr/bin is read-only. If sudo does not find tidemark, write /usr/local/bin/tidemark.'
}

# Prints a user's present account, if any.
account_of() { # USER
    runuser -u "$1" -- sh -c '! test -e ~/.config/tidemark/account || cat ~/.config/tidemark/account'
}

# Writes as the user, who controls the links in the home directory.
give_account() { # USER ACCOUNT
    # shellcheck disable=SC2016 # the user's shell expands these
    runuser -u "$1" -- sh -ec 'umask 077; mkdir -p ~/.config/tidemark; cd ~/.config/tidemark; cat >secret; echo "$0" >account' \
        "$2" <"$here/$2.secret"
}
