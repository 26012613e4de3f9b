apiVersion: v2
name: yaml-to-json
description: Lets tests read manifests with the YAML parser that Helm and Kubernetes share
version: 1.0.0
