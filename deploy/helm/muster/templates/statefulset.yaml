{{- $name := include "muster.name" . -}}
{{- include "muster.checkStorage" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "muster.labels" . | nindent 4 }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.replicas }}
  # The first start needs all nodes, and no node is ready without a majority. The admission policies make updates wait.
  podManagementPolicy: Parallel
  {{- if include "muster.hold" . }}
  # Only OnDelete lets a deleted pod return updated.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  {{- else }}
  # Without a partition, a deleted pod may return with its old revision.
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  {{- end }}
  # Time for clients to return to a restarted node before the next one stops.
  minReadySeconds: 10
  selector:
    matchLabels: {{- include "muster.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (include "muster.labels" . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      {{- $checksum := dict "checksum/config" (print (toYaml .Values.config) (join "," .Values.racks) | sha256sum) }}
      annotations: {{- merge $checksum .Values.podAnnotations | toYaml | nindent 8 }}
    spec:
      {{- with .Values.serviceAccountName }}
      serviceAccountName: {{ quote . }}
      {{- end }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: {{ .Values.terminationGracePeriodSeconds }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      securityContext: {{- include "muster.podSecurity" . | nindent 8 }}
      {{- with .Values.image.pullSecrets }}
      imagePullSecrets:
        {{- range . }}
        - name: {{ quote . }}
        {{- end }}
      {{- end }}
      affinity:
        {{- if or .Values.affinity .Values.shareMachines }}
        {{- toYaml .Values.affinity | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {{- include "muster.selector" . | nindent 18 }}
        {{- end }}
      nodeSelector: {{- toYaml .Values.nodeSelector | nindent 8 }}
      tolerations: {{- toYaml .Values.tolerations | nindent 8 }}
      topologySpreadConstraints: {{- toYaml .Values.topologySpreadConstraints | nindent 8 }}
      initContainers:
        # Kubernetes lets the pod's group read a secret, and a node refuses such a key. The data gets a directory of its own, because a
        # volume's root may hold lost+found.
        - name: prepare
          image: {{ include "muster.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [sh, -ec]
          args:
            - |
              install -m 0600 /etc/muster/tls-secret/* /etc/muster/tls
              mkdir -p /var/lib/muster/data
          resources: {{- include "muster.resources" . | nindent 12 }}
          securityContext: {{- include "muster.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - {name: tls-secret, mountPath: /etc/muster/tls-secret, readOnly: true}
            - {name: tls, mountPath: /etc/muster/tls}
            - {name: data, mountPath: /var/lib/muster}
        {{- with .Values.extraInitContainers }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      containers:
        - name: muster
          image: {{ include "muster.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          {{- if .Values.maintenance }}
          # A container's first process ignores SIGTERM unless it has a handler.
          command: [sh, -c, "trap 'kill $!; exit 0' TERM; sleep 2147483647 & wait"]
          {{- else }}
          {{- with .Values.jvmOptions }}
          # kubectl exec would inherit these options from the container's environment.
          command: [env, {{ printf "MUSTER_JVM_OPTIONS=$(MUSTER_JVM_OPTIONS) %s" . | quote }}, muster]
          {{- end }}
          args: [server, --config, "/etc/muster/config/$(POD_NAME).yaml"]
          {{- end }}
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: MUSTER_HEAP
              value: {{ .Values.heap | quote }}
            # A restarted pod has a new address. Java and gRPC would each keep the old one for 30 s.
            - name: MUSTER_JVM_OPTIONS
              value: "-Dsun.net.inetaddr.ttl=1 -Dnetworkaddress.cache.ttl=1"
            # For the admin commands in kubectl exec.
            - name: MUSTER_ADMIN
              value: "$(POD_NAME).{{ include "muster.domain" . }}:7070"
            - name: MUSTER_TLS_DIRECTORY
              value: /etc/muster/tls
            {{- with include "muster.newSettings" . }}
            - name: MUSTER_NEW_KEYS
              value: {{ trim . | quote }}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - {name: rpc, containerPort: 7070}
            - {name: raft, containerPort: 7071}
            - {name: monitoring, containerPort: 9190}
          {{- if not .Values.maintenance }}
          startupProbe:
            httpGet: {path: /livez, port: monitoring}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /livez, port: monitoring}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          {{- end }}
          # Updates and drains wait for a pod that is catching up or that alone misses the brokers, but not for a Kafka outage.
          readinessProbe:
            httpGet: {path: "/readyz?exclude=outage", port: monitoring}
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 3
          resources: {{- include "muster.resources" . | nindent 12 }}
          securityContext: {{- include "muster.containerSecurity" . | nindent 12 }}
          volumeMounts:
            - {name: config, mountPath: /etc/muster/config, readOnly: true}
            - {name: tls, mountPath: /etc/muster/tls, readOnly: true}
            - {name: data, mountPath: /var/lib/muster}
            - {name: tmp, mountPath: /tmp}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: config
          secret: {secretName: {{ $name }}-config}
        - name: tls-secret
          secret:
            secretName: {{ required "set tlsSecret to a secret with the files of muster certs" .Values.tlsSecret | quote }}
        - name: tls
          emptyDir: {medium: Memory}
        # RocksDB and Netty unpack native libraries there.
        - name: tmp
          emptyDir: {}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.storage.size | quote }}
