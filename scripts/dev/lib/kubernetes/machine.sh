# shellcheck shell=bash
# Inspects the machine that runs the Kubernetes test host. Source this file; do not run it.

# Prints the directory of this process's group in each cgroup hierarchy.
own_cgroups() {
    local controllers path mount
    while IFS=: read -r _ controllers path; do
        if [[ -n $controllers ]]; then
            mount=$(findmnt -nfo TARGET -t cgroup -O "$controllers") || continue
        else
            mount=$(findmnt -nfo TARGET -t cgroup2) || continue
        fi
        echo "$mount${path%/}"
    done </proc/self/cgroup
}

# Prints what the host must leave unchanged.
machine_state() {
    local group
    # Read-only files are counters. ns_last_pid is one too, and the kernel adjusts the sample rate by itself.
    # grep fails on the few settings that cannot be read.
    find /proc/sys /sys/module/*/parameters -type f -perm -u=rw ! -name ns_last_pid ! -name perf_event_max_sample_rate \
        ! -name stat_refresh -print0 | sort -z | { xargs -0 grep -s '' || true; }
    ls /sys/module
    findmnt -rno TARGET,SOURCE,OPTIONS,PROPAGATION
    # A kubelet makes its groups at the top of each hierarchy, or below its own.
    for group in $(findmnt -rno TARGET -t cgroup,cgroup2) $(own_cgroups); do
        find "$group" -maxdepth 1 -type d -print -o \
            -regex '.*\.\(shares\|cfs_quota_us\|limit_in_bytes\|max\|cpus\|subtree_control\)' \
            -printf '%p ' -exec cat {} ';' -printf '\n' | sort
    done
}
