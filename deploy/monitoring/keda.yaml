# Scales the deployment "orders" by the lag of its group (docs/reference/monitoring.md). monitoring.groups must match the group.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: orders
spec:
  scaleTargetRef:
    name: orders
  # A group without members may expire, and then has no lag to wake it.
  minReplicaCount: 1
  # Consumers beyond the number of partitions stay idle.
  maxReplicaCount: 12
  triggers:
    - type: prometheus
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        # The group moves to another node with its shard, and the window covers that gap.
        query: max(last_over_time(muster_group_lag_records{job="muster", group="orders"}[1m]))
        # Records of lag per replica.
        threshold: "1000"
        # An unknown lag is an error, which keeps the replicas as they are. By default it would count as 0.
        ignoreNullValues: "false"
