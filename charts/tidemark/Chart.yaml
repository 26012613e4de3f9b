apiVersion: v2
name: tidemark
description: A replicated store for RocketMQ consumer offsets
type: application
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.25.0-0"
keywords: [rocketmq, raft, offsets]
