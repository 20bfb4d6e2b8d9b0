# Gives each pod its host name. Clients connect to the pods themselves, so the brokers' ports need not be listed.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "muster.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- include "muster.labels" . | nindent 4 }}
  annotations: {muster.io/update-guard: {{ include "muster.guarded" . | default "false" | quote }}}
spec:
  clusterIP: None
  # Nodes must reach each other before they are ready.
  publishNotReadyAddresses: true
  selector: {{- include "muster.selector" . | nindent 4 }}
  ports:
    - {name: rpc, port: 7070, targetPort: rpc}
    - {name: raft, port: 7071, targetPort: raft}
    - {name: monitoring, port: 9190, targetPort: monitoring}
    {{- with include "muster.bootstrapPort" . }}
    - {name: bootstrap, port: {{ . }}, targetPort: {{ . }}}
    {{- end }}
