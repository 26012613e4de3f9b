# shellcheck shell=bash
# Starts Kubernetes with one kubelet in the test host. Source this file; do not run it. Each program logs to /var/log.

readonly host_address=10.244.0.1
# There is no kube-proxy, so the host itself has the address and the port of the Service "kubernetes".
readonly api_address=10.244.255.1
readonly pki=/etc/kubernetes
export KUBECONFIG=$pki/admin.conf

# Waits until a command succeeds.
await() { # COMMAND...
    local deadline=$((SECONDS + 180)) output
    until output=$("$@" 2>&1); do
        ((SECONDS < deadline)) || die "'$*' did not succeed within 180 s. Its last output: $output"
        sleep 1
    done
}

# Writes ca.crt, tls.crt and tls.key, for both servers and clients.
make_certificate() { # DIRECTORY SUBJECT ALTERNATIVE-NAMES
    local -a request=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 365)
    mkdir -p "$1"
    logged /var/log/openssl.log "${request[@]}" -subj /CN=CA -keyout "$1/ca.key" -out "$1/ca.crt"
    logged /var/log/openssl.log "${request[@]}" -subj "$2" -keyout "$1/tls.key" -out "$1/tls.crt" -CA "$1/ca.crt" -CAkey "$1/ca.key" \
        -addext "subjectAltName=$3" -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=serverAuth,clientAuth
}

daemon() { # PROGRAM ARGUMENT...
    setsid --fork "$@" >"/var/log/$1.log" 2>&1 </dev/null
}

require_isolation() {
    [[ $(hostname) == host && $(ls /sys/class/net) == lo ]] || die 'this is not the test host, or it has a link to another network.'
    [[ -z $(find /proc/sys /sys/{kernel,module} -path /proc/sys/net -prune -o -type f -writable -print) ]] ||
        die "the host can change the kernel's settings."
    ! grep -v ':/$' /proc/self/cgroup || die 'the host has no cgroup namespace of its own.'
    ! grep -E ' (shared|master):' /proc/self/mountinfo || die 'the host shares mounts with the machine.'
}

# Pods get no default route. Each gets a new address, and a deleted pod's address stays silent.
make_network() {
    ip link add pods address 02:00:00:00:00:01 type bridge
    ip address add "$host_address/16" dev pods
    ip address add "$api_address/32" dev pods
    ip link set pods up
    mkdir -p /etc/cni/net.d
    cat >/etc/cni/net.d/pods.conf <<EOF
{"cniVersion": "1.0.0", "name": "pods", "type": "bridge", "bridge": "pods", "ipam": {"type": "host-local", "subnet": "10.244.0.0/16"}}
EOF
}

start_control_plane() {
    make_certificate $pki /O=system:masters/CN=admin "IP:$host_address,IP:$api_address"
    cat >"$KUBECONFIG" <<EOF
current-context: test
contexts: [{name: test, context: {cluster: test, user: admin}}]
clusters: [{name: test, cluster: {server: "https://$host_address:443", certificate-authority: $pki/ca.crt}}]
users: [{name: admin, user: {client-certificate: $pki/tls.crt, client-key: $pki/tls.key}}]
EOF
    daemon etcd --data-dir /run/etcd
    daemon kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address $host_address \
        --secure-port 443 --service-cluster-ip-range 10.244.255.0/24 --client-ca-file $pki/ca.crt \
        --tls-cert-file $pki/tls.crt --tls-private-key-file $pki/tls.key \
        --kubelet-client-certificate $pki/tls.crt --kubelet-client-key $pki/tls.key \
        --service-account-issuer test --service-account-key-file $pki/tls.crt --service-account-signing-key-file $pki/tls.key
    await kubectl get --raw /readyz
    daemon kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0 --root-ca-file $pki/ca.crt
    daemon kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
}

# Like most clusters, it caches responses for 30 s, including those for names that do not exist. It forwards no query.
start_dns() {
    cat >/etc/Corefile <<EOF
. {
    errors
    kubernetes cluster.local in-addr.arpa {
        kubeconfig $KUBECONFIG test
        ttl 30
    }
    cache 30
}
EOF
    daemon coredns -conf /etc/Corefile
}

start_containerd() { # CNI-DIRECTORY
    cat >/etc/containerd.toml <<EOF
version = 2
# These would probe for kernel modules.
disabled_plugins = ["io.containerd.snapshotter.v1.aufs", "io.containerd.snapshotter.v1.zfs"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:test"
# Loads no profile into the kernel, and protects no process from the machine's OOM killer.
disable_apparmor = true
restrict_oom_score_adj = true
cni.bin_dir = "$1"
EOF
    daemon containerd --config /etc/containerd.toml
    await ctr version
}

images() { # ARGUMENT... of "ctr images"
    ctr --namespace k8s.io images "$@"
}

import_pause_image() (
    cd "$(mktemp -d)" || exit
    tar -cf layer.tar -C "$(dirname "$(command -v catatonit)")" catatonit
    cat >config.json <<EOF
{"os": "linux", "architecture": "$(dpkg --print-architecture)", "config": {"Entrypoint": ["/catatonit", "-P"]},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -d' ' -f1)"]}}
EOF
    echo '[{"Config": "config.json", "RepoTags": ["localhost/pause:test"], "Layers": ["layer.tar"]}]' >manifest.json
    tar -c manifest.json config.json layer.tar | images import -
)

start_kubelet() {
    cat >/etc/kubelet.yaml <<EOF
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: $pki/ca.crt}}
clusterDNS: [$host_address]
clusterDomain: cluster.local
protectKernelDefaults: true
makeIPTablesUtilChains: false
oomScoreAdj: $(</proc/self/oom_score_adj)
maxOpenFiles: $(ulimit -Hn)
failSwapOn: false
# A full disk must not cost the images, which cannot be pulled again.
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi}
EOF
    daemon kubelet --config /etc/kubelet.yaml --kubeconfig "$KUBECONFIG" --node-ip $host_address
    await kubectl wait --for=condition=Ready node/host
    # The kubelet deletes a pod's logs with the pod.
    daemon sh -c 'while sleep 2; do cp --archive --link --no-clobber /var/log/pods/. /var/log/all-pods; done'
}

# Makes a storage class with a stock of local volumes, each of which is used once.
make_storage_class() { # NAME IS-DEFAULT
    local volume
    {
        cat <<EOF
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: $1, annotations: {storageclass.kubernetes.io/is-default-class: "$2"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
EOF
        for volume in "$1"-{1..40}; do
            mkdir -p "/volumes/$volume"
            mkdir -m 700 "/volumes/$volume/lost+found" # as on a new file system
            cat <<EOF
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: $volume}
spec:
  storageClassName: $1
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /volumes/$volume}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
EOF
        done
    } | kubectl create --filename - >/dev/null
}

start_kubernetes() { # CNI-DIRECTORY
    require_isolation
    make_network
    start_control_plane
    start_dns
    start_containerd "$1"
    import_pause_image
    start_kubelet
    make_storage_class standard true
    make_storage_class fast-ssd false
    await kubectl get serviceaccount default
}
