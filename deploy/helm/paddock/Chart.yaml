apiVersion: v2
name: paddock
description: An ensemble of Paddock, a drop-in replacement for Apache ZooKeeper
type: application
version: 3.0.0
appVersion: 3.0.0
kubeVersion: ">=1.23.0-0"
