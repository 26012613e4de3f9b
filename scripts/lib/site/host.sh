# shellcheck shell=bash
# What the install scripts of a site share. They run on Linux, beside this file.

umask 022
PATH=$PATH:/usr/sbin:/sbin
here=$(CDPATH='' cd -P "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=scripts/lib/java.sh
source "$here/java.sh"
# shellcheck disable=SC2034 # site.env sets these, and each script uses some
declare id='' version='' servers='' node='' page='' brokers='' account=''
# shellcheck source=/dev/null
source "$here/site.env"

# Replaces a file in one step, so that a running process reads either the old or the new one.
put() { # OWNER MODE SOURCE TARGET
    install -D -o "$1" -m "$2" "$3" "$4.new"
    mv -f "$4.new" "$4"
}

need_systemd() {
    [[ -d /run/systemd/system ]] || die 'systemd does not run on this host. See docs/operating/containers.md for containers.'
}

check_host() {
    ((EUID == 0)) || die "this needs root. Run: sudo $0"
    # A service gets neither JAVA_HOME nor this shell's PATH.
    JAVA_HOME='' PATH=/usr/local/bin:/usr/bin:/bin java_home_with java >/dev/null ||
        die 'no Java 17 or newer was found. Install one (on Debian: apt-get install default-jre-headless), or link yours as /usr/local/bin/java.'
    if [[ -n $(ls -A /etc/tidemark 2>/dev/null) ]] && ! grep -qsxF "$id" /etc/tidemark/site; then
        die '/etc/tidemark belongs to another site, or was written by hand. Use another host, or first remove that installation. Nothing was changed.'
    fi
    [[ -L /opt/tidemark || ! -e /opt/tidemark ]] || die '/opt/tidemark is not a link. Move it away. Nothing was changed.'
}

# Without UPGRADE, a host keeps its release: a new account must not change what the next restart runs.
install_package() { # UPGRADE
    local release=tidemark-$version
    if [[ -e /opt/tidemark && $1 == 0 ]]; then
        [[ $(readlink /opt/tidemark) == "$release" ]] || echo "This host keeps $(readlink /opt/tidemark). Add --upgrade for $version."
        return
    fi
    if [[ ! -d /opt/$release ]]; then
        mkdir -p "/opt/$release.new"
        tar -xf "$here/package.tar" --no-same-owner -C "/opt/$release.new"
        chmod -R u=rwX,go=rX "/opt/$release.new"
        mv "/opt/$release.new" "/opt/$release"
    fi
    ln -sfn "$release" /opt/tidemark
}

install_command() {
    put root 644 <(echo "$id") /etc/tidemark/site
    put root 644 <(echo "$servers") /etc/tidemark/servers
    put root 644 "$here/ca.crt" /etc/tidemark/tls/ca.crt
    put root 755 /opt/tidemark/bin/lib/site/tidemark /usr/local/bin/tidemark
}

install_units() { # UNIT...
    local name
    getent passwd tidemark >/dev/null || useradd --system --user-group --home-dir /var/lib/tidemark --shell /usr/sbin/nologin tidemark
    for name; do put root 644 "/opt/tidemark/conf/systemd/$name" "/etc/systemd/system/$name"; done
    systemctl daemon-reload
}

# Writes as the user, who controls the links in the home directory.
give_account() { # USER ACCOUNT
    # shellcheck disable=SC2016 # the user's shell expands these
    runuser -u "$1" -- sh -ec 'umask 077; mkdir -p ~/.config/tidemark; cd ~/.config/tidemark; cat >secret; echo "$0" >account' \
        "$2" <"$here/$2.secret"
}
