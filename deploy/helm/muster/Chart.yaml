# Maven fills in the version: install the archive in deploy/target/packages, not this directory.
apiVersion: v2
name: muster
description: A replicated group coordinator for Apache Kafka
type: application
version: "${project.version}"
appVersion: "${project.version}"
kubeVersion: ">=1.25.0-0"
