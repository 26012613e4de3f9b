apiVersion: v2
name: tidemark
description: A replicated store for RocketMQ consumer offsets
type: application
version: 0.9.0
appVersion: 0.9.0
kubeVersion: ">=1.25.0-0"
keywords: [rocketmq, raft, offsets]
