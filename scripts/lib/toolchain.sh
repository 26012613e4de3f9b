# shellcheck shell=bash
# Shared helpers for developer scripts: installing a JDK, Maven and other tools. Source this file; do not run it.

# shellcheck source=scripts/lib/java.sh
source "${BASH_SOURCE[0]%/*}/java.sh"

# Installs packages when run as root on Debian; otherwise reports what is missing. A|B means the first that apt has.
apt_install() { # WHAT-FOR PACKAGE...
    local what=$1 wanted log
    local -a packages=()
    shift
    if ((EUID != 0)) || ! command -v apt-get >/dev/null; then
        die "$what is missing. Install it (Debian packages: ${*//|/ or }) and run this again."
    fi
    log=$(mktemp)
    logged "$log" apt-get -q update
    for wanted in "$@"; do packages+=("$(first_in_apt "$wanted")"); done
    printf 'Installing %s (%s) ...\n' "$what" "${packages[*]}"
    DEBIAN_FRONTEND=noninteractive logged "$log" apt-get -q -y install --no-install-recommends "${packages[@]}"
    rm -f "$log"
}

# Puts PROGRAM on the PATH. Debian's package is unpacked and not installed, since installing it starts a service.
need_unpacked() { # PROGRAM PACKAGE DIRECTORY of what is unpacked
    local program=$1 package=$2 directory=$3 log
    export PATH=$PATH:$directory/usr/bin
    if command -v "$program" >/dev/null; then return; fi
    command -v apt-get >/dev/null || die "$program is missing, and apt-get is not available to download it. Put it on the PATH."
    printf 'Downloading %s (Debian'"'"'s %s, into %s) ...\n' "$program" "$package" "$directory"
    mkdir -p "$directory"
    log=$(mktemp)
    ((EUID != 0)) || logged "$log" apt-get -q update
    (cd "$directory" && logged "$log" apt-get -q download "$package") || exit 1
    logged "$log" dpkg -x "$directory/$package"_*.deb "$directory"
    rm -f "$log"
}

# Installs a package from conda-forge into an empty directory. Returns 1 if it cannot.
install_from_conda() { # PACKAGE DIRECTORY
    command -v micromamba >/dev/null || return 1
    printf 'Installing %s (from conda-forge, into %s) ...\n' "$1" "$2"
    rm -rf "$2"
    mkdir -p "${2%/*}"
    (logged "$2.log" micromamba create -y -p "$2" -c conda-forge "$1") || {
        rm -rf "$2"
        return 1
    }
}

# Puts PROGRAM on the PATH. Returns 1 if it cannot.
need_from_conda() { # PROGRAM PACKAGE DIRECTORY
    export PATH=$PATH:$3/bin
    command -v "$1" >/dev/null || install_from_conda "$2" "$3"
}

# Adds options for Maven's JVM. Those of the environment win.
tune_maven() { # GARBAGE-COLLECTOR OPTION...
    local collector
    collector=$(default_collector "$1" "${MAVEN_OPTS:-}")
    shift
    export MAVEN_OPTS="$collector ${*:-} ${MAVEN_OPTS:-}"
}

checksums() { # FILE...
    if command -v sha256sum >/dev/null; then sha256sum "$@"; else shasum -a 256 "$@"; fi
}

# Runs a command silently. If it fails, prints its last lines and exits.
logged() { # LOG COMMAND...
    local log=$1
    shift
    if ! "$@" >"$log" 2>&1 </dev/null; then
        tail -n 20 "$log" >&2
        rm -f "$log"
        die "command failed (see the output above): $*"
    fi
}

# Prints the first of the packages A|B|... that apt has, or else the last one.
first_in_apt() { # NAMES
    local name
    local -a names
    IFS='|' read -ra names <<<"$1"
    for name in "${names[@]}"; do
        # For a package that other packages merely refer to, the command succeeds with no output.
        if [[ -n $(apt-cache show "$name" 2>/dev/null) ]]; then break; fi
    done
    printf '%s\n' "$name"
}

# Ensures that JAVA_HOME is a JDK 17+ and that Maven is on the PATH.
need_build_tools() {
    local -a packages=()
    java_home_with javac >/dev/null || packages+=('openjdk-17-jdk-headless|default-jdk-headless')
    command -v mvn >/dev/null || packages+=(maven)
    if ((${#packages[@]} > 0)); then
        apt_install 'build tooling' "${packages[@]}"
    fi
    JAVA_HOME=$(java_home_with javac) || die 'no JDK 17 or newer was found; install one or set JAVA_HOME.'
    export JAVA_HOME
    command -v mvn >/dev/null || die 'Maven (mvn) was not found; install Maven 3.8.1 or newer.'
}

# Builds modules that scripts run, unless their jars are newer than all sources.
need_built() { # ROOT MODULE,...
    local module jar log=$1/target/build.log
    for module in ${2//,/ }; do
        jar=$1/$module/target/tidemark-${module##*/}-$(project_version "$1").jar
        if [[ -r $jar && -d $1/$module/target/lib ]] &&
            [[ -z $(cd "$1" && find pom.xml ./*/pom.xml ./*/src/main testing/*/pom.xml testing/*/src/main -newer "$jar") ]]; then
            continue
        fi
        need_build_tools >&2
        printf 'Building %s (the first build downloads its dependencies) ...\n' "$2" >&2
        mkdir -p "$1/target"
        (cd "$1" && logged "$log" mvn -q -B -ntp package -DskipTests -pl "$2" -am) || exit 1
        return
    done
}

# Builds a tool, whose module is the first. A request for help builds nothing, so it gets the full text only from a built tool.
need_tool() { # ROOT MODULE,... ARGUMENT...
    if ! asks_for_help "${@:3}"; then
        need_built "$1" "$2"
    elif ! (module_class_path "$1" "${2%%,*}") &>/dev/null; then
        offer_help --help
    fi
}

project_version() { # ROOT
    sed -n 's:^    <version>\(.*\)</version>$:\1:p' "$1/pom.xml"
}

# Prints "RUN FAILURES ERRORS SKIPPED" for each module. Its totals are the only "Tests run" line without a time.
maven_totals() { # LOG
    sed -nE 's/^\[[A-Z]+\] Tests run: ([0-9]+), Failures: ([0-9]+), Errors: ([0-9]+), Skipped: ([0-9]+)(, Flakes: [0-9]+)?$/\1 \2 \3 \4/p' "$1"
}
