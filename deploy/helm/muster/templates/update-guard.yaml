{{- if include "muster.guarded" . }}
{{- /*
The StatefulSet controller asks no disruption budget, and under Parallel it waits only for higher ordinals. So the API server refuses
its deletion of a ready pod, and the controller tries again later. A policy reads one kind of object, hence two of them: only the pods
show that one is terminating, and only the StatefulSet shows that one is missing or has not been ready for minReadySeconds.
*/}}
{{- $selector := dict "matchLabels" (include "muster.selector" . | fromYaml) }}
{{- $pods := dict
      "suffix" "ready" "apiVersion" "v1" "kind" "Pod" "ref" (dict "selector" $selector)
      "same" "params.metadata.?ownerReferences.orValue([]).exists(other, other.uid == owner.uid)"
      "rule" "!has(params.metadata.deletionTimestamp) && params.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')"
      "message" "'Muster keeps this pod while ' + params.metadata.name + ' is not ready. If that pod needs the update, delete it.'" }}
{{- $set := dict
      "suffix" "available" "apiVersion" "apps/v1" "kind" "StatefulSet" "ref" (dict "name" (include "muster.name" .))
      "same" "params.metadata.uid == owner.uid"
      "rule" "params.status.?availableReplicas.orValue(0) >= params.spec.replicas"
      "message" "'Muster keeps this pod until all pods have been ready for minReadySeconds. If an unready pod needs the update, delete it.'" }}
{{- range list $pods $set }}
{{- $name := printf "%s.%s" (include "muster.guardName" $) .suffix }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  {{- include "muster.guardMetadata" $ | nindent 2 }}
spec:
  paramKind: {apiVersion: {{ .apiVersion }}, kind: {{ .kind }}}
  matchConstraints:
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: {{ $.Release.Namespace | quote }}}
    objectSelector: {{- toYaml $selector | nindent 6 }}
    resourceRules:
      - {apiGroups: [""], apiVersions: [v1], operations: [DELETE], resources: [pods]}
  matchConditions:
    - name: same-statefulset
      expression: oldObject.metadata.?ownerReferences.orValue([]).exists(owner, {{ .same }})
    - name: pod-is-ready
      expression: >-
        !has(oldObject.metadata.deletionTimestamp)
        && oldObject.status.?conditions.orValue([]).exists(c, c.type == 'Ready' && c.status == 'True')
    # The controller's user name differs between clusters. Unlike kubectl and the garbage collector, it names no propagation policy.
    - name: not-kubectl
      expression: "!has(request.options.propagationPolicy)"
    - name: not-preemption-or-taint
      expression: "!oldObject.status.?conditions.orValue([]).exists(c, c.type == 'DisruptionTarget' && c.status == 'True')"
  validations:
    - expression: {{ quote .rule }}
      messageExpression: {{ quote .message }}
      reason: Forbidden
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  {{- include "muster.guardMetadata" $ | nindent 2 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
  paramRef: {{- merge (dict "namespace" $.Release.Namespace "parameterNotFoundAction" "Allow") .ref | toYaml | nindent 4 }}
{{- end }}
{{- end }}
