# shellcheck shell=bash
# The steps of scripts/dev/test-chart. Each begins with the release that the last one left. Source this file after setting $root.

# shellcheck source=scripts/lib/toolchain.sh
source "${root:?}/scripts/lib/toolchain.sh"
# shellcheck source=scripts/dev/lib/kubernetes/cluster.sh
source "$root/scripts/dev/lib/kubernetes/cluster.sh"
# shellcheck source=scripts/dev/lib/kubernetes/manual.sh
source "$root/scripts/dev/lib/kubernetes/manual.sh"
# shellcheck source=scripts/dev/lib/kubernetes/checks.sh
source "$root/scripts/dev/lib/kubernetes/checks.sh"
# shellcheck source=scripts/dev/lib/kubernetes/security.sh
source "$root/scripts/dev/lib/kubernetes/security.sh"

readonly domain=tidemark-headless.default.svc.cluster.local example=charts/tidemark/examples/broker.yaml

steps_of() { # PART
    case $1 in
    installation) echo repairs_a_failed_installation installs_with_default_values ;;
    secrets) echo rejects_a_pod_without_credentials keeps_the_secrets_in_a_rollback renews_the_certificates ;;
    restarts)
        echo survives_the_deletion_of_the_leader survives_the_kill_of_the_leader evicts_one_pod_at_a_time
        echo upgrades_one_pod_at_a_time runs_the_example_broker
        ;;
    changes) echo replaces_a_lost_volume changes_the_number_of_nodes changes_the_volumes ;;
    outages)
        echo resumes_after_an_uninstall recovers_from_one_volume the_load_notices_a_lost_offset
        echo backs_up_on_schedule restores_after_the_loss_of_all_volumes
        ;;
    upgrade)
        echo installs_the_open_release fails_the_upgrade_of_an_open_release stays_open closes_an_open_release
        echo replaces_stolen_credentials
        ;;
    supplied) echo installs_with_supplied_secrets installs_from_a_template ;;
    esac
}

# The last two parts make their own installations.
steps_of_run() { # PART...
    local part
    [[ $1 == upgrade || $1 == supplied ]] || steps_of installation
    for part in "$@"; do steps_of "$part"; done
}

prepare() { # INPUTS
    local version
    version=$(project_version "$root")
    cp -R "$root/charts" .
    images import "$1/node.tar"
    images import "$1/rocketmq.tar"
    images tag localhost/tidemark-test/node:latest {localhost,docker.io/library}/"tidemark:$version" localhost/tidemark:next
    if [[ -e $1/open.tar ]]; then
        cp -R "$1/open-chart" .
        images import "$1/open.tar"
        images tag localhost/tidemark-test/open:latest localhost/tidemark:open
    fi
    images tag localhost/tidemark-test/rocketmq:latest "docker.io/$(grep -o 'apache/rocketmq:.*' $example)"
    kubectl create configmap load --from-file "$1/io/tidemark/dist/container"
    kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
    fails_with 'violates PodSecurity' kubectl run unrestricted --image localhost/pause:test
}

# Runs the manual's installation for a small cluster, with further options.
install_release() { # OPTION...
    local small
    small=$(quoted '--set antiAffinity.mode=preferred,resources.requests.cpu=250m')
    block Install | sed "s/REGISTRY/localhost/; /^helm install/s|$| $small --set image.pullPolicy=Never $*|" | run_commands
}

upgrade_release() { # VALUES
    helm upgrade tidemark charts/tidemark --reuse-values --set "$1"
}

repairs_a_failed_installation() {
    fails_with 'INSTALLATION FAILED' install_release --set image.tag=wrong,allowAnyoneToChangeOffsets=true --timeout 10s
    await pods 'length == 3 and all(.status.containerStatuses[0].state.waiting.reason == "ErrImageNeverPull")'
    upgrade_release image.tag=
    quoted 'helm get notes tidemark' | run_commands | sed -n '/kubectl delete pod/,/^$/p' | run_commands
    await_healthy

    remove_release
}

remove_release() {
    if helm status tidemark >/dev/null; then follow Uninstall 1; fi
    kubectl delete pods --all --now
    follow Uninstall 2
    kubectl delete pvc --all
    await prints '^$' kubectl get pods,pvc,secrets --output name
}

installs_with_default_values() {
    local forwarder password
    install_release --set logFormat=json

    kubectl wait --for=condition=Complete job/tidemark-bootstrap
    await_healthy
    generated_secrets >secrets.sum
    start_load

    password=$(block 'Open the web page' | grep -v port-forward | run_commands)
    bash -c "exec $(block 'Open the web page' | grep port-forward)" &
    forwarder=$!
    await prints '<title>Tidemark' curl --fail --silent --location --cacert ca.crt --user "monitor:$password" https://localhost:10913/
    prints '^tidemark_leader' curl --fail --silent --cacert ca.crt --user "monitor:$password" \
        --resolve "tidemark-0.$domain:10913:$(address_of tidemark-0)" "https://tidemark-0.$domain:10913/metrics"
    kill $forwarder
}

survives_the_deletion_of_the_leader() {
    local pod
    pod=$(leader)
    kubectl logs --follow "$pod" >deleted.log &
    kubectl delete pod "$pod" --wait=false
    wait $!
    # Every line must be JSON, from the start to the stop.
    jq -es 'map(.message // empty) | any(test("listens on")) and all(test("is not a setting") | not)' deleted.log
    await_healthy
    check_service
}

# The node transfers no leadership, and its address goes silent. The commit in flight may have an unknown outcome.
survives_the_kill_of_the_leader() {
    local pod container
    pod=$(leader)
    container=$(kubectl get pod "$pod" --output 'jsonpath={.status.containerStatuses[0].containerID}')
    ctr --namespace k8s.io tasks kill --signal KILL "${container#containerd://}"
    kubectl delete pod "$pod" --now --wait=false
    await_healthy
    check_service 1
}

upgrades_one_pod_at_a_time() {
    upgrade_release image.tag=next
    kubectl rollout status statefulset/tidemark --timeout 10m
    await_healthy
    pods 'all(.spec.containers[0].image == "localhost/tidemark:next")'
    check_secrets_kept
    check_service
}

mqadmin() { # ARGUMENT...
    kubectl exec broker-a --container broker -- sh mqadmin "$@"
}

example_pod() {
    kubectl create --filename $example --dry-run=client --output json | jq '(.items[]? // .) | select(.kind == "Pod")'
}

# Creates the example's pod without the plug-in and the hook.
create_stock_pod() { # JQ-FILTER
    example_pod |
        jq "del(.spec | .initContainers, .volumes, .terminationGracePeriodSeconds) |
            del(.spec.containers[0] | .env, .volumeMounts, .lifecycle) | $1" |
        kubectl create --filename -
}

# The JVM exits with 143 once its shutdown hooks have run. A kill gives 137.
stops_the_broker_cleanly() { # COMMAND...
    local watcher
    await prints 'boot success' kubectl logs broker-a
    kubectl get pod broker-a --watch --output 'jsonpath=exit={.status.containerStatuses[0].state.terminated.exitCode}{"\n"}' >exits &
    watcher=$!
    await test -s exits
    "$@"
    await prints '^exit=[0-9]' cat exits
    kill $watcher
    prints '^exit=143$' grep --max-count 1 '=[0-9]' exits
    rm exits
}

start_name_server() {
    create_stock_pod '.metadata = {name: "namesrv", labels: {app: "namesrv"}} | .spec.containers[0].args = ["sh", "mqnamesrv"]'
    kubectl get service namesrv || kubectl create service clusterip namesrv --clusterip None
    await prints 'boot success' kubectl logs namesrv
}

runs_the_example_broker() {
    start_name_server
    create_stock_pod .
    stops_the_broker_cleanly follow 'Connect brokers and applications' 3

    follow 'Connect brokers and applications'

    await prints '^broker-a +OBSERVING' tidemark brokers list
    await prints success mqadmin updateTopic -c DefaultCluster -t orders -r 1 -w 1
    stops_the_broker_cleanly follow 'Connect brokers and applications' 2

    await prints 'boot success' kubectl logs broker-a
    # The store has survived the pod.
    await prints '^orders$' mqadmin topicList
    prints success mqadmin updateSubGroup -c DefaultCluster -g billing
    await prints SEND_OK mqadmin sendMessage -t orders -p first
    # An offset travels from the broker to Tidemark, and a reset travels back.
    mqadmin resetOffsetByTime -g billing -t orders -s now
    await prints '^broker-a,orders,billing,0,1,' tidemark offsets get --broker broker-a --group billing --output csv
    tidemark offsets reset --broker broker-a --group billing --topic orders --to-offset 0 --execute
    await prints '"orders@billing":\{0:0\b' kubectl exec broker-a --container broker -- cat /home/rocketmq/store/config/consumerOffset.json
    await prints '^broker-a +PROTECTED' tidemark brokers list
    kubectl delete pod broker-a namesrv --now
    check_service
}

evict() { # POD
    echo "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}" |
        kubectl create --raw "/api/v1/namespaces/default/pods/$1/eviction" --filename -
}

evicts_one_pod_at_a_time() {
    evict tidemark-1
    fails_with 'disruption budget' evict tidemark-2
    await_healthy
    check_service
}

replaces_a_lost_volume() {
    quoted 'kubectl delete pvc/data-tidemark-1 pod/tidemark-1 --wait=false' | run_commands
    await_waiting tidemark-1 'must not vote'

    follow 'A pod lost its volume'

    await_healthy
    kubectl logs --selector app.kubernetes.io/component=node --tail -1 | jq -es 'any(.audit.account == "ops")'
    check_service
}

changes_the_number_of_nodes() {
    follow 'Change the number of nodes' 1
    await_healthy 5
    check_secrets_kept
    check_service

    fails_with 'would delete the pods tidemark-3, tidemark-4' upgrade_release replicas=3
    follow 'Change the number of nodes' 2
    kubectl rollout status statefulset/tidemark --timeout 10m
    await_healthy
    check_service
}

# Local volumes cannot grow, so this checks only the claims and the template.
changes_the_volumes() {
    local before
    before=$(pods 'map(.metadata.uid)')
    follow 'Grow the volumes'
    follow 'Change the storage class' 1
    kubectl rollout status statefulset/tidemark --timeout 10m
    pods "map(.metadata.uid) == $before"

    follow 'Change the storage class' 2

    await_healthy
    prints '^fast-ssd 20Gi$' kubectl get pvc data-tidemark-2 --output 'jsonpath={.spec.storageClassName} {.spec.resources.requests.storage}'
    check_service
}

resumes_after_an_uninstall() {
    follow Uninstall 1
    install_release
    prints '^$' kubectl get jobs --output name
    await_healthy
    check_secrets_kept
    check_offsets
}

lose_volumes() { # POD...
    kubectl delete "${@/#/pvc/data-}" "${@/#/pod/}" --wait=false
    await pods 'length == 3 and all(.status.phase == "Running" and .metadata.deletionTimestamp == null)'
}

# The survivor was the leader, so it has every acknowledged commit.
recovers_from_one_volume() {
    local recover
    recover=$(quoted 'tidemark recover --lose-acknowledged-commits --execute')
    tidemark leader transfer tidemark-0 --execute
    lose_volumes tidemark-{1,2}

    block 'All pods lost their volumes' 1 | sed "/kubectl cp/d; s/tidemark restore .*/$recover/" | run_commands
    follow 'All pods lost their volumes' 2

    await_healthy
    check_offsets
}

# Shows that the check of the other steps can fail.
the_load_notices_a_lost_offset() {
    tidemark offsets delete --group load --topic topic20 --execute
    fails_with '"lost":1,' check_offsets
}

# Ends the load first, so that the backup must have all offsets.
backs_up_on_schedule() {
    local volume
    kubectl delete pod load
    kubectl create --filename - <<EOF
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: backups}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
EOF
    upgrade_release 'backup.claimName=backups,backup.schedule=* * * * *,backup.keep=1'
    await prints '^1 1' kubectl get jobs --selector app.kubernetes.io/component=backup --output 'jsonpath={.items[*].status.succeeded}'
    volume=/volumes/$(kubectl get pvc backups --output 'jsonpath={.spec.volumeName}')
    prints '^600$' find "$volume" -name '*.json' -printf %m
}

offsets_of_load() {
    tidemark offsets get --group load --output json | jq -ec '.[] | [.topic, .offset]' | sort
}

restores_after_the_loss_of_all_volumes() {
    local pod
    offsets_of_load >before.json
    lose_volumes tidemark-{0..2}
    for pod in tidemark-{0..2}; do await_waiting "$pod" 'found no cluster'; done
    fails_with 'exit code 3' tidemark groups list

    follow 'Fetch a backup'
    prints '^600$' stat --format %a offsets.json
    follow 'All pods lost their volumes' 1
    follow 'All pods lost their volumes' 2

    await_healthy
    offsets_of_load | cmp before.json -
}
