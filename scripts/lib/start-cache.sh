# shellcheck shell=bash
# Finds the files that scripts/start-cache builds. Source this file after java.sh; do not run it.

# Prints facts about files, following links. GNU and BSD stat differ.
stat_of() { # GNU-FORMAT BSD-FORMAT FILE...
    case $OSTYPE in
    darwin* | *bsd*) stat -L -f "$2" "${@:3}" ;;
    *) stat -L -c "$1" "${@:3}" ;;
    esac
}

# Sets cache_dir, which is empty if there is no cache.
find_cache_dir() { # ROOT
    if [[ -n ${TIDEMARK_CACHE_DIR:-} ]]; then
        cache_dir=$TIDEMARK_CACHE_DIR
    elif [[ ! -d $1/lib ]]; then
        cache_dir=$1/target/start-cache
    else
        cache_dir=${XDG_CACHE_HOME:-${HOME:+$HOME/.cache}}
        cache_dir=${cache_dir:+$cache_dir/tidemark}
    fi
    [[ $cache_dir != off ]] || cache_dir=
}

# Whether only this user or root can write the cache. The JVM runs the code that it finds there.
is_cache_private() {
    local status
    status=$(stat_of '%u %A' '%u %Sp' "$cache_dir" 2>/dev/null) || return
    [[ $status == "$EUID d"????-??-? || $status == "0 d"????-??-? ]]
}

# Sets CLASSPATH and cache_entry for a module. An archive is valid for one JVM and for jars in one order, each with
# its size and modification time. So the class path lists the jars instead of wildcards, and the entry's name has a
# checksum of all that: an outdated entry is never opened.
find_cache_entry() { # ROOT MODULE JAVA-HOME
    local LC_ALL=C path part checksum
    path=$(module_class_path "$1" "$2") || return
    local -a parts jars=()
    IFS=: read -r -a parts <<<"$path"
    for part in "${parts[@]}"; do
        if [[ $part == */\* ]]; then jars+=("${part%\*}"*.jar); else jars+=("$part"); fi
    done
    printf -v CLASSPATH '%s:' "${jars[@]}"
    export CLASSPATH=${CLASSPATH%:}
    cache_entry=
    find_cache_dir "$1"
    if [[ -n $cache_dir ]] &&
        checksum=$(stat_of '%n %s %Y' '%N %z %m' "$3/lib/modules" "${jars[@]}" 2>/dev/null | cksum); then
        cache_entry=$cache_dir/start-cache-$2-${checksum%% *}
    fi
}

# Prints the checksums of a node's archive and native library. The JVM's own check would keep the whole archive in the node's memory.
server_checksums() { # DIRECTORY
    (CDPATH='' cd "$1" && cksum classes.jsa librocksdb*) 2>/dev/null
}

# Whether a module has a usable entry. Removes a node's damaged entry, because loading that would crash the JVM.
has_cache_entry() { # MODULE
    [[ -d $cache_entry ]] || return
    if [[ $1 == server && $(server_checksums "$cache_entry") != "$(cat "$cache_entry/checksums" 2>/dev/null || echo none)" ]]; then
        ! is_cache_private || rm -rf "$cache_entry" 2>/dev/null || true
        return 1
    fi
}

# Exports a module's CLASSPATH, and adds the JVM options for its cache entry to the array `options`. If there is no entry,
# starts building one in the background, for the next start.
use_start_cache() { # SCRIPTS MODULE JAVA-HOME
    local cache_dir cache_entry
    find_cache_entry "${1%/*}" "$2" "$3" || return
    [[ -n $cache_entry ]] || return 0
    if ! has_cache_entry "$2"; then
        (JAVA_HOME=$3 nice -n 19 "$1/start-cache" --background "$2" </dev/null >/dev/null 2>&1 &)
    elif is_cache_private; then
        # The JVM runs without an archive that does not suit its options. At a random address, it would have to rewrite all of it.
        options+=(-XX:SharedArchiveFile="$cache_entry/classes.jsa" '-Xlog:cds*=off')
        options+=(-XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0)
        (($(java_major "$3") < 25)) || options+=('-Xlog:aot*=off')
        if [[ $2 == server ]]; then options+=(-Djava.library.path="$cache_entry"); else options+=(-XX:+VerifySharedSpaces); fi
    fi
}
