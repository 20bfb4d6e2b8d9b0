# Scales the deployment "orders" to the members that its group needs (docs/load-balancing.md). monitoring.groups must match the group.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: orders
spec:
  scaleTargetRef:
    name: orders
  # A group without members is not measured, so nothing would wake it.
  minReplicaCount: 1
  # At most the partitions, and no more than what the members share can serve.
  maxReplicaCount: 12
  triggers:
    - type: prometheus
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        query: max(last_over_time(muster_group_members_needed{job="muster", group="orders"}[1m]))
        # The members in one replica. For Kafka Streams, that is num.stream.threads.
        threshold: "1"
        # No value is an error, which keeps the replicas as they are. By default it would count as 0.
        ignoreNullValues: "false"
