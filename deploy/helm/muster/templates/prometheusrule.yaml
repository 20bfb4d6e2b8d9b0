{{- if .Values.prometheusRule.enabled -}}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "muster.name" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- merge (include "muster.labels" . | fromYaml) .Values.prometheusRule.labels | toYaml | nindent 4 }}
{{- /* Maven copies the file from deploy/monitoring. */}}
spec: {{- .Files.Get "alerts.yaml" | nindent 2 }}
{{- end }}
