# shellcheck shell=bash
# Builds the images for tests, without an image registry. Source this file after setting $root; do not run it.
# The base images are stand-ins, made from Debian, conda-forge and Maven Central. Their parts are kept in target/stand-ins.

# shellcheck source=scripts/lib/toolchain.sh
source "${BASH_SOURCE[0]%/*}/../../lib/toolchain.sh"

# No real image has this prefix, so a test never replaces a developer's tag.
readonly images=localhost/tidemark-test stand_ins=${root:?}/target/stand-ins
podman_directory='' podman_pid=''

# Starts a private Podman, and points podman, docker and docker-compose at it. The caller must call stop_podman at its exit.
start_podman() {
    local deadline
    ((EUID == 0)) || die 'a private Podman needs root. Run this with sudo.'
    { hash podman runc iptables ip && compgen -G '/usr/lib*/podman/aardvark-dns'; } &>/dev/null ||
        apt_install Podman podman runc netavark aardvark-dns iptables iproute2
    # Not in target/, because the path of a socket is limited to 107 bytes.
    podman_directory=$(mktemp -d /var/tmp/tidemark-podman.XXXXXX)
    "$root/scripts/dev/lib/private-podman" "$podman_directory" &>"$podman_directory/log" &
    podman_pid=$! deadline=$((SECONDS + 60))
    export CONTAINER_HOST=unix://$podman_directory/socket DOCKER_HOST=unix://$podman_directory/socket
    unset CONTAINER_CONNECTION DOCKER_CONTEXT
    until podman --remote version &>/dev/null; do
        if ((SECONDS > deadline)) || ! kill -0 "$podman_pid" 2>/dev/null; then die "Podman did not start: $(<"$podman_directory/log")"; fi
        sleep 0.2
    done
}

stop_podman() {
    [[ -n $podman_pid ]] || return 0
    if kill "$podman_pid" 2>/dev/null; then wait "$podman_pid" || true; fi # it reports the signal
    rm -rf "$podman_directory"
    podman_pid=''
}

need_debian_with_java() {
    [[ ! -e $stand_ins/jre.tar ]] || return 0
    command -v mmdebstrap >/dev/null || apt_install mmdebstrap mmdebstrap debian-archive-keyring
    printf 'Installing Debian with Java 17 (into %s) ...\n' "$stand_ins/jre.tar"
    logged "$stand_ins/log" mmdebstrap --mode=unshare --variant=essential --include=openjdk-17-jre-headless,openssl,passwd \
        bookworm "$stand_ins/partial.tar"
    mv "$stand_ins/partial.tar" "$stand_ins/jre.tar"
}

need_rocketmq() { # VERSION CONTEXT
    local home=$2/rocketmq name plugin
    if [[ ! -d $home/conf ]]; then
        install_from_conda openjdk=8 "$stand_ins/java8" || die "cannot install Java 8 for RocketMQ's image. That needs micromamba on the PATH."
        plugin=$(sed -n 's:.*<maven-dependency-plugin.version>\(.*\)</.*:\1:p' "$root/pom.xml")
        logged "$stand_ins/log" mvn -B -ntp --file "$root/testing/scenarios/distributions/pom.xml" -Pserver "-Ddistribution.version=$1" \
            "org.apache.maven.plugins:maven-dependency-plugin:$plugin:copy-dependencies" -DincludeScope=runtime "-DoutputDirectory=$home/lib"
        cp -R "$stand_ins/java8/jre" "$2"
        mkdir -p "$home"/{bin,conf}
    fi
    for name in mqbroker mqnamesrv mqadmin; do cp "$root/scripts/dev/lib/stand-ins/launcher" "$home/bin/$name"; done
    cp "$root/scripts/dev/lib/stand-ins/mqshutdown" "$home/bin"
    cp "$root/scripts/dev/lib/stand-ins/Dockerfile" "$2"
}

# Builds the stand-ins $images/jre and $images/rocketmq. On them, builds $images/node and $images/broker from the real
# Dockerfile and the result of scripts/package.
build_images() { # podman|docker
    local version context target
    local -a build=(logged "$stand_ins/log" "$1" build --network none --build-arg "JRE_IMAGE=$images/jre")
    # Podman's default format has no HEALTHCHECK.
    [[ $1 != podman ]] || build+=(--format docker --pull-never)
    version=$(sed -n 's/^ARG ROCKETMQ_VERSION=//p' "$root/Dockerfile")
    mkdir -p "$stand_ins"
    need_debian_with_java
    context=$stand_ins/rocketmq-$version
    need_rocketmq "$version" "$context"

    printf 'Building the images %s/* ...\n' $images
    logged "$stand_ins/log" "$1" import --change 'ENV PATH=/usr/sbin:/usr/bin' "$stand_ins/jre.tar" $images/jre:latest
    "${build[@]}" --build-arg "ROCKETMQ_VERSION=$version" --tag $images/rocketmq --file "$context/Dockerfile" "$context"
    for target in node broker; do
        "${build[@]}" --build-arg "ROCKETMQ_IMAGE=$images/rocketmq" --target $target --tag $images/$target \
            --build-arg "PACKAGE=target/tidemark-$(project_version "$root").tar.gz" --file "$root/Dockerfile" "$root"
    done
}
