{{/* The bytes of a Kubernetes quantity, such as 1.5Gi, 500M or 2e9. */}}
{{- define "muster.bytes" -}}
{{- $units := dict "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 0x1p10 "Mi" 0x1p20 "Gi" 0x1p30 "Ti" 0x1p40 "Pi" 0x1p50 -}}
{{- $unit := regexFind "[a-zA-Z]*$" (toString .) -}}
{{ mulf (trimSuffix $unit (toString .)) (get $units $unit | default 1) | ceil | int64 }}
{{- end }}

{{- define "muster.heapBytes" -}}
{{ include "muster.bytes" (print (regexFind "^[0-9]+[MG]" (upper (.Values.heap | default "1g"))) "i") }}
{{- end }}

{{/* The heap and the memory with which the release runs; empty without one. While volumes grow, only the pods know them. */}}
{{- define "muster.liveMemory" -}}
{{- $name := include "muster.name" . -}}
{{- $pod := dig "spec" "template" dict (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) -}}
{{- if and (not $pod) .Release.IsUpgrade }}{{ $pod = lookup "v1" "Pod" .Release.Namespace (print $name "-0") }}{{ end -}}
{{- $live := dict -}}
{{- range dig "spec" "containers" list $pod }}{{ if eq .name "muster" -}}
{{- $live = dict "request" (dig "resources" "requests" "memory" "" .) "limit" (dig "resources" "limits" "memory" "" .) -}}
{{- range .env }}{{ if eq .name "MUSTER_HEAP" }}{{ $live = merge $live (dict "heap" .value) }}{{ end }}{{ end -}}
{{- end }}{{ end -}}
{{ toYaml $live }}
{{- end }}

{{/*
The containers' resources, with a size for each memory that is auto or empty. A request that rises may not fit its machine, and a limit
that falls kills the node, so empty means a low request and a high limit. A running release keeps a higher request. It keeps a limit of
2Gi until the heap changes, because its namespace's quota may allow no more.
*/}}
{{- define "muster.resources" -}}
{{- $resources := deepCopy (.Values.resources | default dict) -}}
{{- $request := ($resources.requests).memory | toString -}}
{{- $limit := ($resources.limits).memory | toString -}}
{{- $live := include "muster.liveMemory" . | fromYaml -}}
{{- /* Buffers and RocksDB grow with the heap. The JVM and the Raft logs do not, so a small heap gets no less than the default one. */ -}}
{{- $mebibytes := divf (include "muster.heapBytes" .) 0x1p20 | mulf 1.5 | add 512 | max 2048 -}}
{{- $advised := ternary (print (div $mebibytes 1024) "Gi") (print $mebibytes "Mi") (eq (mod $mebibytes 1024) 0) -}}
{{- $followsHeap := or (eq $request "auto") (and (eq $request "") (gt (include "muster.bytes" ($live.request | default 0) | int64) 2147483648)) -}}
{{- if has $limit (list "" "auto") -}}
{{- $keeps := and (eq $limit "") (not $followsHeap) (eq (toString $live.limit) "2Gi") (eq (toString $live.heap) (toString .Values.heap)) -}}
{{- $limit = ternary "2Gi" $advised $keeps -}}
{{- if gt (include "muster.bytes" $request | int64) (include "muster.bytes" $limit | int64) }}{{ $limit = $request }}{{ end -}}
{{- $_ := set $resources.limits "memory" $limit -}}
{{- end -}}
{{- if has $request (list "" "auto") -}}
{{- $request = ternary $advised "2Gi" $followsHeap -}}
{{- $allowed := include "muster.bytes" $limit | int64 -}}
{{- if and (gt $allowed 0) (lt $allowed (include "muster.bytes" $request | int64)) }}{{ $request = $limit }}{{ end -}}
{{- $_ := set $resources.requests "memory" $request -}}
{{- end -}}
{{ toYaml $resources }}
{{- end }}

{{/* Says if the memory cannot hold the heap. The chart refuses nothing, because a node runs until it has used that much. */}}
{{- define "muster.memoryWarnings" -}}
{{- if not (regexMatch "-Xmx|MaxHeapSize|MUSTER_HEAP" (print .Values.jvmOptions .Values.extraEnv)) -}}
{{- $resources := include "muster.resources" . | fromYaml -}}
{{- range $key, $risk := dict "limits" "is killed" "requests" "may be evicted" -}}
{{- $memory := (get $resources $key | default dict).memory | default 0 -}}
{{- $bytes := include "muster.bytes" $memory | int64 -}}
{{- if and (gt $bytes 0) (le $bytes (include "muster.heapBytes" $ | int64)) -}}
WARNING: resources.{{ $key }}.memory: {{ $memory }} cannot hold a heap of {{ $.Values.heap }} and the memory outside it. A node that uses more {{ $risk }}. Set it to auto.

{{ end -}}
{{- end -}}
{{- end -}}
{{- end }}
