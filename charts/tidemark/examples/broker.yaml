# A stock RocketMQ broker whose init container adds the plug-in. Copy the init container, the volume, its mount and
# -Dtidemark.servers into your brokers' pods. The addresses are those of a release "tidemark" in the namespace "default".
apiVersion: v1
kind: Pod
metadata:
  name: broker-a
spec:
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
      image: tidemark:0.6.0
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
      env:
        - name: NAMESRV_ADDR
          value: namesrv:9876
        - name: JAVA_OPT_EXT
          value: "-Dtidemark.servers=\
            tidemark-0.tidemark-headless.default.svc.cluster.local:10911,\
            tidemark-1.tidemark-headless.default.svc.cluster.local:10911,\
            tidemark-2.tidemark-headless.default.svc.cluster.local:10911"
      volumeMounts:
        # subPath adds one file to lib/ without hiding the broker's own jars.
        - name: tidemark-plugin
          subPath: tidemark-broker.jar
          mountPath: /home/rocketmq/rocketmq-5.3.3/lib/tidemark-broker.jar
  volumes:
    - name: tidemark-plugin
      emptyDir: {}
