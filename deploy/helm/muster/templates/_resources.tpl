{{/* The bytes of a Kubernetes quantity, such as 1.5Gi, 500M or 2e9. */}}
{{- define "muster.bytes" -}}
{{- $units := dict "m" 1e-3 "k" 1e3 "M" 1e6 "G" 1e9 "T" 1e12 "P" 1e15 "Ki" 0x1p10 "Mi" 0x1p20 "Gi" 0x1p30 "Ti" 0x1p40 "Pi" 0x1p50 -}}
{{- $unit := regexFind "[a-zA-Z]*$" (toString .) -}}
{{ mulf (trimSuffix $unit (toString .)) (get $units $unit | default 1) | ceil | int64 }}
{{- end }}

{{/* The containers' resources, with a size for each memory that is auto. */}}
{{- define "muster.resources" -}}
{{- $resources := deepCopy (.Values.resources | default dict) -}}
{{- $request := ($resources.requests).memory | default 0 | toString -}}
{{- $limit := ($resources.limits).memory | default 0 | toString -}}
{{- $size := .Values.heap | default "1g" -}}
{{- $heap := include "muster.bytes" (print (regexFind "^[0-9]+[MG]" (upper $size)) "i") | int64 -}}
{{- /* Buffers and RocksDB grow with the heap. The JVM and the Raft logs do not, so a small heap gets no less than the default one. */ -}}
{{- $mebibytes := divf $heap 0x1p20 | mulf 1.5 | add 512 | max 2048 -}}
{{- $advised := ternary (print (div $mebibytes 1024) "Gi") (print $mebibytes "Mi") (eq (mod $mebibytes 1024) 0) -}}
{{- $needed := include "muster.bytes" $advised | int64 -}}
{{- $allowed := include "muster.bytes" $limit | int64 -}}
{{- if eq $limit "auto" -}}
{{- $_ := set $resources.limits "memory" (ternary $request $advised (gt (include "muster.bytes" $request | int64) $needed)) -}}
{{- end -}}
{{- if eq $request "auto" -}}
{{- $_ := set $resources.requests "memory" (ternary $limit $advised (and (gt $allowed 0) (lt $allowed $needed))) -}}
{{- end -}}
{{- $heapIsOverridden := regexMatch "-Xmx|MaxHeapSize|MUSTER_HEAP" (print .Values.jvmOptions .Values.extraEnv) -}}
{{- if and (gt $allowed 0) (le $allowed $heap) (not $heapIsOverridden) -}}
{{- fail (printf "resources.limits.memory: %s cannot hold a heap of %s and the memory outside it. Set it to auto, which gives %s, or lower heap." $limit $size $advised) -}}
{{- end -}}
{{ toYaml $resources }}
{{- end }}
