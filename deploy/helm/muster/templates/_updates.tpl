{{/*
Not empty if the chart makes the admission policies. Whoever manages only a namespace may not even look for those, so the service says
whether the release may have them.
*/}}
{{- define "muster.guarded" -}}
{{- $wanted := toString .Values.updateGuard -}}
{{- if or (eq $wanted "false") (semverCompare "<1.30.0-0" .Capabilities.KubeVersion.Version) -}}
{{- else if eq $wanted "true" -}}
true
{{- else -}}
{{- $service := lookup "v1" "Service" .Release.Namespace (include "muster.name" .) -}}
{{- if eq (dig "metadata" "annotations" "muster.io/update-guard" "false" $service) "true" -}}
{{ include "Without the right to manage admission policies, set updateGuard=false" . }}
{{- end -}}
{{- end -}}
{{- end }}

{{/* Policies have no namespace. */}}
{{- define "muster.guardName" -}}
{{ include "muster.name" . }}.{{ .Release.Namespace }}
{{- end }}

{{/*
Helm keeps the policies, so that they also guard a rollback to a chart without them. Besides, an API server that has lost its last policy
on StatefulSets gives later ones outdated StatefulSets until it restarts.
*/}}
{{- define "muster.guardMetadata" -}}
labels: {{- include "muster.labels" . | nindent 2 }}
annotations: {helm.sh/resource-policy: keep}
{{- end }}

{{/* Not empty if the policies exist already. A template cannot catch a refused lookup, but Helm's error quotes this name. */}}
{{- define "Without the right to manage admission policies, set updateGuard=false" -}}
{{- if lookup "admissionregistration.k8s.io/v1" "ValidatingAdmissionPolicyBinding" "" (print (include "muster.guardName" .) ".ready") }}true{{ end -}}
{{- end }}

{{/*
Not empty if this upgrade must keep Kubernetes from replacing pods, because only some are ready and no policy protects those. Policies
that this upgrade creates come too late, because Helm applies the StatefulSet first.
*/}}
{{- define "muster.hold" -}}
{{- $protected := and (include "muster.guarded" .) (include "Without the right to manage admission policies, set updateGuard=false" .) -}}
{{- $live := lookup "apps/v1" "StatefulSet" .Release.Namespace (include "muster.name" .) -}}
{{- $ready := dig "status" "readyReplicas" 0 $live | int -}}
{{- if and (not $protected) (not .Values.maintenance) (gt $ready 0) (lt $ready (dig "spec" "replicas" 0 $live | int)) -}}
true
{{- end -}}
{{- end }}

{{/* Kubernetes refuses a changed claim template, and does not say what to do instead. */}}
{{- define "muster.checkStorage" -}}
{{- $name := include "muster.name" . -}}
{{- range dig "spec" "volumeClaimTemplates" list (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) -}}
{{- $size := .spec.resources.requests.storage -}}
{{- $class := .spec.storageClassName | default "" -}}
{{- $growth := sub (include "muster.bytes" $.Values.storage.size) (include "muster.bytes" $size) -}}
{{- if ne $class ($.Values.storage.className | default "") -}}
{{- fail (printf "storage.className: volumes cannot change their class. Set it to %q again, or restore a backup into a new release." $class) -}}
{{- else if lt $growth 0 -}}
{{- fail (printf "storage.size: volumes cannot shrink. Set it to %s again, or restore a backup into a new release." $size) -}}
{{- else if gt $growth 0 -}}
{{- $kubectl := printf "\n    kubectl -n %s" $.Release.Namespace -}}
{{- $claims := "" -}}
{{- range until (int $.Values.replicas) }}{{ $claims = printf "%s data-%s-%d" $claims $name . }}{{ end -}}
{{- fail (print
      "storage.size: a StatefulSet cannot change it from " $size ". Run these commands, which stop no pod, and then repeat the upgrade. "
      "The storage class must allow volume expansion.\n"
      $kubectl " patch pvc" $claims " -p '" (printf `{"spec":{"resources":{"requests":{"storage":%q}}}}` $.Values.storage.size) "'"
      $kubectl " delete statefulset " $name " --cascade=orphan") -}}
{{- end -}}
{{- end -}}
{{- end }}
