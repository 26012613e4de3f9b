# shellcheck shell=bash
# Observes the release "tidemark", and keeps it under load. Source this file; do not run it.

tidemark() { # ARGUMENT...
    kubectl exec tidemark-0 -- tidemark "$@"
}

prints() { # PATTERN COMMAND...
    local output
    output=$("${@:2}") || return
    grep -E -- "$1" <<<"$output" || { echo "'${*:2}' did not print '$1', but: $output" >&2 && false; }
}

fails_with() { # PATTERN COMMAND...
    local output
    if output=$("${@:2}" 2>&1); then die "'${*:2}' succeeded: $output"; fi
    grep -E -- "$1" <<<"$output" || die "'${*:2}' failed without '$1': $output"
}

# Prints the result of a jq filter on the array of the nodes' pods.
pods() { # FILTER
    kubectl get pods --selector app.kubernetes.io/component=node --output json | jq -er ".items | $1"
}

leader() {
    tidemark cluster status --output json | jq -er '.[] | select(.role == "LEADER") | .name'
}

has_voters() { # COUNT
    tidemark cluster status --output json | jq -e "debug | length == $1 and all(.role == \"LEADER\" or .role == \"FOLLOWER\")"
}

# Also checks that no container was restarted, for example by a probe or for its memory.
await_healthy() { # [NODES]
    await pods "length == ${1:-3} and all(.status.containerStatuses[0].ready and .metadata.deletionTimestamp == null)"
    await has_voters "${1:-3}"
    pods 'all(.status.containerStatuses[0].restartCount == 0)'
}

# Checks that the node's log gives the reason, and that the kubelet finds the pod live but not ready.
await_waiting() { # POD REASON
    local uid
    await prints "$2" kubectl logs "$1"
    uid=$(kubectl get pod "$1" --output 'jsonpath={.metadata.uid}')
    await prints 'Readiness probe failed.*503' kubectl get events --field-selector "involvedObject.uid=$uid"
    pods ".[] | select(.metadata.name == \"$1\") | .status.containerStatuses[0] | .started and (.ready | not) and .restartCount == 0"
}

# Prints a checksum of the generated Secrets, which also changes if one is created again.
generated_secrets() {
    kubectl get secrets --selector tidemark.io/generated-for=tidemark --output json |
        jq -ec '.items | select(length == 7) | map([.metadata.uid, .data])' | sha256sum
}

check_secrets_kept() {
    generated_secrets | cmp secrets.sum -
}

address_of() { # POD
    kubectl get pod "$1" --output 'jsonpath={.status.podIP}'
}

# Runs CheckedLoad in a pod like the bootstrap Job's.
start_load() {
    kubectl get job tidemark-bootstrap --output json | jq '
        {apiVersion: "v1", kind: "Pod", metadata: {name: "load"}, spec: .spec.template.spec}
        | .spec.volumes += [{name: "load", configMap: {name: "load"}}]
        | .spec.containers[0] |= (
            .volumeMounts += [{name: "load", mountPath: "/opt/load/io/tidemark/dist/container"}]
            | .resources = {requests: {cpu: "250m"}}
            | .command = ["sh", "-c", "mkfifo /tmp/input && exec java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC"
                + " -cp /opt/load:/opt/tidemark/lib/* io.tidemark.dist.container.CheckedLoad <>/tmp/input"])' |
        kubectl create --filename -
    await kubectl exec load -- test -p /tmp/input
    check_offsets
}

# Reads back every acknowledged commit. Prints the load's report on the time since the last check.
check_offsets() {
    local check=$EPOCHREALTIME
    kubectl exec load -- sh -c "echo $check >/tmp/input"
    await prints "\"$check\"" kubectl logs load
    kubectl logs load | grep -F "\"$check\"" | jq -ec 'debug | select(.lost == 0)'
}

# Also checks that the cluster has served the load throughout.
check_service() { # [FAILED-COMMITS-MAX]
    check_offsets | jq -e ".failed <= ${1:-0} and .gapMillisMax <= 3000"
}
