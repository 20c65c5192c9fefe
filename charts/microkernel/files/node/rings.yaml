# A ring for each place at which all members have an address of one family, as `mkctl join` declares them.
{{- $members := .Values.members }}
{{- range $place, $first := (first $members).addresses }}
{{- $family := ternary ":" "^[0-9.]+$" (contains ":" $first) }}
{{- $addresses := list }}
{{- range $members }}
{{- if lt $place (len .addresses) }}
{{- if regexMatch $family (index .addresses $place) }}
{{- $addresses = append $addresses (dict "node" .name "address" (index .addresses $place)) }}
{{- end }}
{{- end }}
{{- end }}
{{- if eq (len $addresses) (len $members) }}
---
kind: Ring
metadata: { name: hb{{ $place }} }
spec: { addresses: {{ toJson $addresses }} }
{{- end }}
{{- end }}
