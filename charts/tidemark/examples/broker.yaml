# A stock RocketMQ broker whose init container adds the plug-in. Copy the init container, the two tidemark volumes,
# their mounts, JAVA_OPT_EXT, the preStop hook and the grace period into your brokers' pods.
# The addresses are those of a release "tidemark" in the namespace "default".
# The chart creates the Secret tidemark-broker. With allowAnyoneToChangeOffsets, leave out that Secret and the last three
# properties. See docs/operating/kubernetes.md.
# The broker only observes until you change tidemark.mode to full. That property overrides tidemarkMode in a broker.conf,
# so leave it out for a broker that already has its mode there.
apiVersion: v1
kind: Pod
metadata:
  name: broker-a
spec:
  terminationGracePeriodSeconds: 120
  # For Pod Security "restricted". 3000 is the user rocketmq of the broker's image.
  securityContext:
    runAsNonRoot: true
    runAsUser: 3000
    runAsGroup: 3000
    fsGroup: 3000
    seccompProfile:
      type: RuntimeDefault
  initContainers:
    - name: tidemark-plugin
      image: tidemark:0.9.0
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop: [ALL]
      command: [sh, -c, cp /opt/tidemark/plugins/tidemark-broker-*.jar /plugin/tidemark-broker.jar]
      volumeMounts:
        - name: tidemark-plugin
          mountPath: /plugin
  containers:
    - name: broker
      image: apache/rocketmq:5.3.3
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop: [ALL]
      args: [sh, mqbroker]
      # The image's scripts do not pass SIGTERM on, so without this hook the broker is killed after the grace period.
      lifecycle:
        preStop:
          exec:
            command: [sh, mqshutdown, broker]
      env:
        - name: NAMESRV_ADDR
          value: namesrv:9876
        - name: JAVA_OPT_EXT
          value: "-Dtidemark.servers=\
            tidemark-0.tidemark-headless.default.svc.cluster.local:10911,\
            tidemark-1.tidemark-headless.default.svc.cluster.local:10911,\
            tidemark-2.tidemark-headless.default.svc.cluster.local:10911
            -Dtidemark.mode=observe
            -Dtidemark.tlsTrust=/etc/tidemark/ca.crt
            -Dtidemark.account=broker
            -Dtidemark.secretKeyFile=/etc/tidemark/broker.secret"
      volumeMounts:
        # subPath adds one file to lib/ without hiding the broker's own jars.
        - name: tidemark-plugin
          subPath: tidemark-broker.jar
          mountPath: /home/rocketmq/rocketmq-5.3.3/lib/tidemark-broker.jar
        - name: tidemark-broker
          mountPath: /etc/tidemark
          readOnly: true
        - name: store
          mountPath: /home/rocketmq/store
  volumes:
    - name: store
      persistentVolumeClaim:
        claimName: broker-a
    - name: tidemark-plugin
      emptyDir: {}
    - name: tidemark-broker
      secret:
        secretName: tidemark-broker
        defaultMode: 0440
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: broker-a
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 10Gi
