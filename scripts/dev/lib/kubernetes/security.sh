# shellcheck shell=bash
# The steps of scripts/dev/test-chart that concern certificates and accounts. steps.sh sources this file.

as_outsider() { # ARGUMENT... of "tidemark"
    kubectl exec outsider -- tidemark "$@" --server "tidemark-0.${domain:?}:10911"
}

# The pod has Tidemark's image and the brokers' Secret, but none of the chart's variables.
rejects_a_pod_without_credentials() {
    local -a reset=(offsets reset --group load --topic topic1 --to-offset 999999999 --execute) tls=(--tls-ca /etc/tidemark/ca.crt)
    example_pod | jq '.metadata.name = "outsider" | .spec.volumes |= map(select(.secret))
        | .spec.containers = [.spec.initContainers[0] | .command = ["sleep", "infinity"]
            | .volumeMounts = [{name: "tidemark-broker", mountPath: "/etc/tidemark"}]]
        | del(.spec.initContainers)' | kubectl create --filename -
    await prints '^broker.secret,ca.crt$' kubectl exec outsider -- sh -c 'ls /etc/tidemark | paste -sd,'

    fails_with 'TLS' as_outsider "${reset[@]}"
    fails_with 'account|access key|signed' as_outsider "${reset[@]}" "${tls[@]}"
    fails_with 'account.*broker|broker.*(GET|ADMIN)' as_outsider "${reset[@]}" "${tls[@]}" \
        --access-key broker --secret-key-file /etc/tidemark/broker.secret
    prints '^401$' curl --silent --output /dev/null --write-out '%{http_code}' --cacert ca.crt \
        --resolve "tidemark:10913:$(address_of tidemark-0)" https://tidemark:10913/api/v1/history

    kubectl delete pod outsider --now
    check_offsets
}

keeps_the_secrets_in_a_rollback() {
    upgrade_release bootstrap.timeoutSeconds=601
    check_secrets_kept
    await prints '^$' kubectl get jobs --output name

    helm rollback tidemark 1

    await prints 'does not bootstrap' kubectl logs job/tidemark-bootstrap
    check_secrets_kept
}

# Verifies the certificate against the CA that was saved at the installation.
serves_the_stored_certificate() { # POD
    kubectl get secret tidemark-generated-tls-client --output 'jsonpath={.data.tls\.crt}' | base64 --decode | openssl x509 >stored.crt &&
        openssl s_client -CAfile ca.crt -verify_return_error -connect "$(address_of "$1"):10911" </dev/null |
        openssl x509 | cmp stored.crt -
}

renews_the_certificates() {
    local pod
    serves_the_stored_certificate tidemark-0
    mv stored.crt old.crt

    follow 'Renew the certificates'

    for pod in tidemark-{0..2}; do await serves_the_stored_certificate "$pod"; done
    fails_with differ cmp old.crt stored.crt
    generated_secrets >secrets.sum
    await_healthy
    check_service
}

await_broker() {
    await prints '^broker-a +OBSERVING' tidemark brokers list
}

has_the_offset_of_the_open_release() {
    prints ',orders,billing,0,42,' tidemark offsets get --group billing --output csv
}

installs_the_open_release() {
    remove_release
    helm install tidemark open-chart --wait --set image.repository=localhost/tidemark,image.tag=open,image.pullPolicy=Never \
        --set antiAffinity.mode=preferred,resources.requests.cpu=250m
    tidemark offsets set --group billing --topic orders --queue 0 --offset 42 --execute
    start_name_server
    example_pod | jq '.spec.containers[0].env[1].value |= sub(" -Dtidemark.tlsTrust.*"; "")
        | del(.spec | .volumes[], .containers[0].volumeMounts[] | select(.name != "tidemark-plugin"))' | kubectl create --filename -
    await_broker
}

fails_the_upgrade_of_an_open_release() {
    local values
    for values in --reuse-values --reset-then-reuse-values --reset-values; do
        fails_with 'allowAnyoneToChangeOffsets=true,prepareToClose=true' helm upgrade tidemark charts/tidemark "$values"
    done
    helm history tidemark --output json | jq -e 'length == 1'
    prints '^$' kubectl get secrets --selector tidemark.io/generated-for --output name
}

stays_open() {
    block 'Upgrade an open release' | sed 's/$/ --set image.tag=/' | run_commands

    kubectl rollout status statefulset/tidemark --timeout 10m
    await_healthy
    await_broker
    prints billing curl --fail --silent --resolve "tidemark.default.svc:10913:$(address_of tidemark-0)" \
        http://tidemark.default.svc:10913/api/v1/groups
}

closes_an_open_release() {
    follow 'Close an open release' 1
    await_healthy
    await_broker
    fails_with 'the line anonymous' upgrade_release allowAnyoneToChangeOffsets=false

    kubectl delete pod broker-a
    follow 'Connect brokers and applications' 1
    await prints 'boot success' kubectl logs broker-a
    follow 'Change the accounts' 1
    sed -i '/^anonymous/d' accounts.conf
    follow 'Change the accounts' 2
    follow 'Close an open release' 2

    await_healthy
    await_broker
    has_the_offset_of_the_open_release
    fails_with 'account|access key|signed' \
        kubectl exec tidemark-0 -- env -u TIDEMARK_ACCESS_KEY -u TIDEMARK_SECRET_KEY_FILE tidemark groups list
    fails_with 'TLS' kubectl exec tidemark-0 -- env -u TIDEMARK_TLS_CA tidemark groups list
}

replaces_stolen_credentials() {
    generated_secrets >secrets.sum
    kubectl delete pod broker-a

    follow 'Replace lost or stolen credentials'
    follow 'Connect brokers and applications' 1

    await_healthy
    fails_with differ check_secrets_kept
    await_broker
    has_the_offset_of_the_open_release
}

installs_with_supplied_secrets() {
    local names account
    remove_release
    names=$(printf "DNS:tidemark-%d.$domain," {0..2})
    make_certificate . /CN=tidemark "${names%,}"
    make_certificate raft /CN=tidemark "${names%,}"
    for account in ops broker; do openssl rand -base64 24 >$account.secret; done
    printf '%s\n' "ops.secretKey=$(<ops.secret)" 'ops.*@*=ADMIN' "broker.secretKey=$(<broker.secret)" broker.brokers=broker-a >accounts.conf
    follow 'Use your own certificates or accounts' 1
    block 'Use your own certificates or accounts' 2 >secured.yaml

    install_release --values secured.yaml --set tls.client.requireCertificate=true

    kubectl wait --for=condition=Complete job/tidemark-bootstrap
    await_healthy
    start_load
    prints '^$' kubectl get secrets --selector tidemark.io/generated-for --output name
    kubectl delete secret tidemark-{tls,raft,accounts,broker}
}

# Applies the render twice, as a tool like Argo CD does.
installs_from_a_template() {
    remove_release
    echo '{image: {repository: localhost/tidemark, pullPolicy: Never}, antiAffinity: {mode: preferred},
        resources: {requests: {cpu: 250m}}, useExistingSecrets: true}' >values.yaml
    fails_with 'cannot see the cluster' helm template tidemark charts/tidemark

    follow 'Argo CD and helm template' 1
    generated_secrets >secrets.sum
    for _ in 1 2; do helm template tidemark charts/tidemark --values values.yaml | kubectl apply --filename -; done
    prints '^$' kubectl get jobs --output name
    await kubectl exec tidemark-0 -- true
    follow 'Argo CD and helm template' 2

    await_healthy
    fails_with 'could not find template' follow 'Argo CD and helm template' 1
    check_secrets_kept
}
