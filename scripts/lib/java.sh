# shellcheck shell=bash
# Shared helpers for all scripts: messages, ports, finding Java 17+ and class paths. Source this file; do not run it.
# Like the scripts in the package, it must work with the bash 3.2 and the BSD tools of macOS (PortableScriptsTest).

# A locale changes digits, letter case and what [a-z] matches. Java needs one with UTF-8 to open files with non-ASCII names.
# macOS and older systems with glibc have no C.UTF-8.
if [[ $OSTYPE == darwin* || (-e /usr/lib/locale/locale-archive && ! -d /usr/lib/locale/C.utf8 && ! -d /usr/lib/locale/C.UTF-8) ]]; then
    export LC_ALL=en_US.UTF-8
else
    export LC_ALL=C.UTF-8
fi
unset LANGUAGE

die() { # MESSAGE [EXIT-CODE]
    printf '%s: %s\n' "${0##*/}" "$1" >&2
    exit "${2:-1}"
}

asks_for_help() { # ARGUMENT...
    [[ " $* " == *' --help '* || " $* " == *' -h '* ]]
}

# Prints the comment at the top of the script and exits, if the arguments ask for help.
offer_help() { # ARGUMENT...
    asks_for_help "$@" || return 0
    sed -n '2,/^[^#]/s/^# \{0,1\}//p' "$0"
    exit 0
}

# Prints UTF-8 text without the byte order mark that editors on Windows add.
without_mark() { # FILE
    LC_ALL=C sed $'1s/^\xef\xbb\xbf//' "$1"
}

# Whether something listens on a loopback port.
is_open() { # PORT
    (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null
}

# Whether a process has this argument. A process that has exited has no arguments, even before it is reaped.
has_argument() { # PID ARGUMENT
    [[ $1 =~ ^[0-9]+$ && " $(ps -ww -o args= -p "$1" 2>/dev/null) " == *" $2 "* ]]
}

need_ps() {
    ps -o args= -p $$ >/dev/null 2>&1 || die 'ps is missing, or lacks the option -p. Install it (on Linux, the package procps).'
}

# Prints the physical path of a file, after following all symbolic links.
real_path() { # FILE
    local file=$1 link
    [[ $file == */* ]] || file=./$file
    while [[ -L $file ]]; do
        link=$(readlink "$file")
        if [[ $link == /* ]]; then file=$link; else file=${file%/*}/$link; fi
    done
    printf '%s/%s\n' "$(CDPATH='' cd -P "${file%/*}/" && pwd)" "${file##*/}"
}

# The major version of the Java in a home directory, or 0. The `release` file spares starting a JVM.
java_major() { # HOME
    local line version=''
    if [[ -r $1/release ]]; then
        while IFS= read -r line; do
            if [[ $line == JAVA_VERSION=* ]]; then
                version=${line#*=}
                version=${version//\"/}
            fi
        done <"$1/release"
    elif [[ -x $1/bin/java ]]; then
        version=$("$1/bin/java" -version 2>&1 | sed -n 's/.*version "\([^"]*\)".*/\1/p')
    fi
    version=${version%%[!0-9]*}
    printf '%s\n' "${version:-0}"
}

# Prints the home of a Java 17+ that has bin/PROGRAM: JAVA_HOME first, then the PATH, then the usual directories.
java_home_with() { # PROGRAM (java or javac)
    local program=$1 found home
    local -a candidates=()
    [[ -z ${JAVA_HOME:-} ]] || candidates+=("$JAVA_HOME")
    if found=$(command -v "$program"); then
        found=$(real_path "$found")
        # On macOS, /usr/bin/java only forwards to the Java that java_home names.
        if [[ $found == /usr/bin/* && -x /usr/libexec/java_home ]]; then
            found=$(/usr/libexec/java_home -v 17+ 2>/dev/null)/bin/$program || found=''
        fi
        [[ -z $found ]] || candidates+=("${found%/bin/*}")
    fi
    for home in /usr/lib/jvm/* /Library/Java/JavaVirtualMachines/*/Contents/Home \
        {/opt/homebrew,/usr/local}/opt/openjdk*/libexec/openjdk.jdk/Contents/Home; do
        [[ -L $home ]] || candidates+=("$home")
    done
    for home in ${candidates[@]+"${candidates[@]}"}; do
        if [[ -x $home/bin/$program ]] && (($(java_major "$home") >= 17)); then
            printf '%s\n' "$home"
            return
        fi
    done
    return 1
}

# Prints JVM options, one per line, for the given Java home. Netty and RocksDB use native code and sun.misc.Unsafe.
# Newer JVMs warn about that at every start unless it is allowed; older JVMs do not know these options.
access_options() { # HOME
    if (($(java_major "$1") >= 24)); then
        printf -- '--%s\n' enable-native-access=ALL-UNNAMED sun-misc-unsafe-memory-access=allow
    fi
}

# Replaces this process with a JVM that has the access_options.
exec_java() { # HOME ARGUMENT...
    # shellcheck disable=SC2046 # one argument for each option
    exec "$1/bin/java" $(access_options "$1") "${@:2}"
}

# Prints the option for a garbage collector, unless the environment or OPTIONS choose one. A JVM does not start with two.
default_collector() { # COLLECTOR [OPTIONS]
    local choice='-XX:\+Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC'
    [[ "${2:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" =~ $choice ]] || printf '%s\n' "-XX:+Use$1GC"
}

# A release package has RocksDB's native library only for the platforms in dist/src/assembly/rocksdb.xml.
need_packaged_platform() {
    case $OSTYPE/$HOSTTYPE in
    linux*/x86_64 | linux*/aarch64 | darwin*) ;;
    *) die "this package has no RocksDB library for $OSTYPE on $HOSTTYPE, only for Linux and macOS on x86-64 and arm64. Use one of those, or build and run Tidemark from its source tree, which has RocksDB's other platforms." 2 ;;
    esac
}

# Prints the class path of an executable module: cli (the tidemark command), server (a node) or a developer tool.
# Only this function knows where the jars are in a release package and in a source tree.
module_class_path() { # ROOT MODULE
    if [[ -d $1/lib ]]; then
        # A release package. Server-only jars have their own directory, so that the command line starts without them.
        [[ $2 == cli ]] || need_packaged_platform
        printf '%s' "$1/lib/*"
        [[ $2 == cli ]] || printf ':%s' "$1/lib/$2/*"
        return
    fi
    local target=$1/$2/target jar found=''
    for jar in "$target/tidemark-${2##*/}"-*.jar; do
        [[ -z $found ]] || die "several versions are built: $found $jar. Rebuild: (cd $1 && mvn -q -B clean package -DskipTests)"
        [[ ! -r $jar ]] || found=$jar
    done
    [[ -n $found && -d $target/lib ]] || die "not built yet. Build it: (cd $1 && mvn -q -B package -DskipTests)"
    printf '%s' "$found:$target/lib/*"
}
