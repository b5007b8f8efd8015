# Generated from the types of packages/api by `npm run generate`. Do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: inplacepools.inplace.gardener.cloud
spec:
  group: inplace.gardener.cloud
  names:
    kind: InPlacePool
    listKind: InPlacePoolList
    plural: inplacepools
    singular: inplacepool
    shortNames:
      - ipp
  scope: Cluster
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {"type":"object","description":"A group of nodes that are updated in place by commands on their hosts. Anyone who may write it can run commands as root there.",
         "properties":{
         "apiVersion":{"type":"string"},
         "kind":{"type":"string"},
         "metadata":{"type":"object",
         "properties":{
         "name":{"type":"string","maxLength":63,"pattern":"^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"}}},
         "spec":{"description":"The nodes to update, and the commands that update them. Commands are a program and its arguments, run as root without a shell. They get the environment of the node agent's systemd unit, and `TARGET`, `KUBERNETES_VERSION`, `NODE_NAME` and `POOL`. Write `\"$TARGET\"` in a script, and `$(TARGET)` in an ordinary argument. Node agents notice a change within 40 seconds. Every node can read the spec, so it must hold no secrets.","type":"object",
         "properties":{
         "nodeSelector":{"description":"The nodes of the pool. `{}` selects all. Nodes of a Gardener worker pool are never selected. If several pools select a node, each of them updates it, one at a time. None does if they name different Kubernetes versions.","type":"object",
         "properties":{
         "matchLabels":{"description":"Labels that an object must have, with these values.","type":"object",
         "additionalProperties":{"type":"string","maxLength":63,"pattern":"^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$"},"maxProperties":50},
         "matchExpressions":{"description":"Requirements that must all be met.","type":"array",
         "items":{"type":"object",
         "properties":{
         "key":{"description":"Key of the label.","type":"string","maxLength":317,"pattern":"^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$"},
         "operator":{"description":"How the label is compared. `NotIn` and `DoesNotExist` match an absent label.","type":"string","enum":["In","NotIn","Exists","DoesNotExist"]},
         "values":{"description":"At least one value for `In` and `NotIn`. Other operators take none.","type":"array",
         "items":{"type":"string","maxLength":63,"pattern":"^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$"},"maxItems":1000}},"required":["key","operator"],"x-kubernetes-validations":[{"rule":"(self.operator == 'In' || self.operator == 'NotIn') == (has(self.values) && size(self.values) > 0)","message":"In and NotIn need values; Exists and DoesNotExist take none"}]},"maxItems":50}},"x-kubernetes-preserve-unknown-fields":true,"x-kubernetes-validations":[{"rule":"size(dyn(self)) == ((has(dyn(self).matchLabels) ? 1 : 0) + (has(dyn(self).matchExpressions) ? 1 : 0))","message":"has an unknown key; the keys are matchLabels and matchExpressions"}]},
         "target":{"description":"The version that the nodes should run, in any format. Commands get it in the environment variable `TARGET`.","type":"string","maxLength":1024,"pattern":"^[^\\x00]*$"},
         "kubernetesVersion":{"description":"The kubelet version after the update, such as `1.34.3`. Turns on version skew checks. Commands get it in `KUBERNETES_VERSION`. An update succeeds only once the Node shows this version. After the pool has reached it, a node that joins with a later patch counts as up to date.","type":"string","maxLength":64,"pattern":"^v?(0|[1-9]\\d{0,3})(\\.(0|[1-9]\\d{0,3})){2}(-[0-9A-Za-z-]+(\\.[0-9A-Za-z-]+)*)?(\\+[0-9A-Za-z-]+(\\.[0-9A-Za-z-]+)*)?$"},
         "upToDate":{"description":"Command that checks whether the node is up to date. Exit code 0 means yes, 1 no, and any other an error. It must change nothing, and end within two minutes.","type":"array",
         "items":{"type":"string","maxLength":65536,"pattern":"^[^\\x00]*$"},"minItems":1,"maxItems":100,"x-kubernetes-validations":[{"rule":"size(self) == 0 || self[0] != ''","message":"must start with a program"}]},
         "prepare":{"description":"Command that downloads what the update needs while the node is in service. It does not wait for the maintenance window, so it can run days before the drain. It must be safe to repeat. If it fails, the node stays in service and the command is repeated. While it fails on the canary, or on three nodes, no further node runs it.","type":"array",
         "items":{"type":"string","maxLength":65536,"pattern":"^[^\\x00]*$"},"minItems":1,"maxItems":100,"x-kubernetes-validations":[{"rule":"size(self) == 0 || self[0] != ''","message":"must start with a program"}]},
         "apply":{"description":"Command that updates the drained node. It must be safe to repeat. Required unless `reboot` is `Always` or `IfRequired`. If it has failed, a retry runs it again, even if you have finished the update by hand. When it ends, all file systems are synced, so a network mount that hangs can make it time out. It is not stopped if the node is uncordoned meanwhile.","type":"array",
         "items":{"type":"string","maxLength":65536,"pattern":"^[^\\x00]*$"},"minItems":1,"maxItems":100,"x-kubernetes-validations":[{"rule":"size(self) == 0 || self[0] != ''","message":"must start with a program"}]},
         "reboot":{"description":"Whether the node reboots after `apply`. `IfRequired` means if `/run/reboot-required` or `/run/reboot-needed` exists. Default: `Never`.","type":"string","enum":["Never","IfRequired","Always"]},
         "interval":{"description":"How often each node runs `upToDate`, from `10s` to `12h`. Default: `5m`.","type":"string","pattern":"^[+-]?(0|((\\d+(\\.\\d*)?|\\.\\d+)(ns|us|µs|μs|ms|s|m|h))+)$","maxLength":32,"x-kubernetes-validations":[{"rule":"duration(self) >= duration('10s') && duration(self) <= duration('12h')","message":"must be from 10s to 12h"}]},
         "orchestrationType":{"description":"Who selects the next node: the controller (`Auto`) or you (`Manual`). Default: `Auto`.","type":"string","enum":["Auto","Manual"]},
         "paused":{"description":"If true, no further update starts. Updates that have begun still finish. Default: false.","type":"boolean"},
         "after":{"description":"Names of the pools that are updated first. This pool starts no update until those pools are complete. A retry waits too, unless the failed node is a control plane node or blocks one of those pools.","type":"array",
         "items":{"type":"string","maxLength":63,"pattern":"^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$"},"maxItems":50},
         "policy":{"description":"When nodes are updated, how many at once, and with which checks. Default: one node at a time.","type":"object",
         "properties":{
         "window":{"required":["start","end"],"minItems":1,"maxItems":50,"description":"When nodes may be updated. An update starts only if it is expected to finish before the window closes. An InPlacePool has no Shoot, so with `shoot` no update ever starts. Default: always. The value is a string such as \"Mon-Thu 22:00-04:00\", an object with start and end, or a list of 1 to 50 of these. Has no effect if `orchestrationType` is `Manual`.","maxLength":5000,"x-kubernetes-preserve-unknown-fields":true,"minimum":1,"maximum":0,
         "not":{"enum":[true,false]},"pattern":"^shoot$|\\d:\\d\\d.+\\d:\\d\\d",
         "items":{"required":["start","end"],"maxLength":5000,"x-kubernetes-preserve-unknown-fields":true,"minimum":1,"maximum":0,
         "not":{"enum":[true,false]},"minItems":1,"maxItems":0,"pattern":"\\d:\\d\\d.+\\d:\\d\\d",
         "properties":{
         "days":{"minItems":1,"maxItems":1000,"description":"Days on which the window opens. Default: every day. The value is days such as Mon-Fri or [Sat, Sun].","maxLength":5000,"x-kubernetes-preserve-unknown-fields":true,"minimum":1,"maximum":0,
         "not":{"enum":[true,false]},"minProperties":1,"maxProperties":0,
         "items":{"maxLength":5000,"type":"string"}},
         "start":{"description":"When the window opens.","maxLength":5000,"type":"string","pattern":"^\\s*(([01]?\\d|2[0-3]):[0-5]\\d|24:00)(:00)?\\s*$"},
         "end":{"description":"When the window closes: on the next day, unless it is later than `start`.","maxLength":5000,"type":"string","pattern":"^\\s*(([01]?\\d|2[0-3]):[0-5]\\d|24:00)(:00)?\\s*$"}}},
         "properties":{
         "days":{"minItems":1,"maxItems":1000,"description":"Days on which the window opens. Default: every day. The value is days such as Mon-Fri or [Sat, Sun].","maxLength":5000,"x-kubernetes-preserve-unknown-fields":true,"minimum":1,"maximum":0,
         "not":{"enum":[true,false]},"minProperties":1,"maxProperties":0,
         "items":{"maxLength":5000,"type":"string"}},
         "start":{"description":"When the window opens.","maxLength":5000,"type":"string","pattern":"^\\s*(([01]?\\d|2[0-3]):[0-5]\\d|24:00)(:00)?\\s*$"},
         "end":{"description":"When the window closes: on the next day, unless it is later than `start`.","maxLength":5000,"type":"string","pattern":"^\\s*(([01]?\\d|2[0-3]):[0-5]\\d|24:00)(:00)?\\s*$"}}},
         "timeZone":{"description":"IANA time zone of `window` and `excludedDays`, such as `Europe/London`. Both follow its daylight saving time. Abbreviations such as `BST` are refused. Default: `UTC`. Has no effect if `orchestrationType` is `Manual`.","maxLength":5000,"type":"string","pattern":"^[A-Za-z][\\w+/-]{0,63}$"},
         "excludedDays":{"maxItems":1000,"description":"Days (`2026-12-24`) or inclusive ranges (`2026-12-24/2027-01-01`) on which no node is updated. A day lasts from midnight to midnight, and needs no `window`. Default: none. The value is one date or range, or a list of them. Has no effect if `orchestrationType` is `Manual`.","maxLength":5000,"x-kubernetes-preserve-unknown-fields":true,"minimum":1,"maximum":0,
         "not":{"enum":[true,false]},"minProperties":1,"maxProperties":0,
         "items":{"maxLength":5000,"type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d(.+\\d{4}-\\d\\d-\\d\\d)?$"}},
         "expectedNodeDuration":{"description":"Assumed time to update one node, until an update has been measured. After that, the longest of the last five updates is assumed. Long grace periods of pods are added. This field does not include `loadBalancerDelay`. Changing either field discards the measurements. Default: `10m`. The value is a duration such as 90s, 1h30m or 2d. Has no effect if `orchestrationType` is `Manual`.","maxLength":5000,"x-kubernetes-int-or-string":true,"pattern":"^ *[+]?(0|([\\d.]+ ?[a-zµμ]+ ?)+) *$","x-kubernetes-validations":[{"rule":"type(self) == string || self == 0","message":"needs a unit, as in 600s or 10m"}]},
         "canary":{"minimum":0,"maximum":100,"description":"Number of nodes that are updated before all others, to test the new version. Each new version gets its own canaries. If only control plane nodes were canaries, the first worker becomes one too. Default: with a `soak` above zero 1, otherwise 0. Has no effect if `orchestrationType` is `Manual`.","type":"integer"},
         "soak":{"description":"How long the updated canaries must stay healthy before other nodes are updated. It starts again when a canary has been unhealthy or cordoned, or when a check fails, or after five minutes without an answer to a check. A changed value counts from the start of the soak, and also applies to later canaries of the rollout. Default: one minute if `canary` is above zero, otherwise no soak. The value is a duration such as 90s, 1h30m or 2d. Has no effect if `orchestrationType` is `Manual`.","maxLength":5000,"x-kubernetes-int-or-string":true,"pattern":"^ *[+]?(0|([\\d.]+ ?[a-zµμ]+ ?)+) *$","x-kubernetes-validations":[{"rule":"type(self) == string || self == 0","message":"needs a unit, as in 600s or 10m"}]},
         "pauseBetweenWaves":{"description":"Pause after each wave, a group of nodes that are updated together. Without a pause, the next update starts as soon as another ends. Default: `0s`. The value is a duration such as 90s, 1h30m or 2d. Has no effect if `orchestrationType` is `Manual`.","maxLength":5000,"x-kubernetes-int-or-string":true,"pattern":"^ *[+]?(0|([\\d.]+ ?[a-zµμ]+ ?)+) *$","x-kubernetes-validations":[{"rule":"type(self) == string || self == 0","message":"needs a unit, as in 600s or 10m"}]},
         "stopAfterFailures":{"minimum":1,"maximum":9007199254740991,"description":"No update starts while this many nodes have failed. Default: no limit. Has no effect if `orchestrationType` is `Manual`.","type":"integer"},
         "waitForPods":{"description":"Whether the next nodes wait until the pods evicted from the previous nodes are ready again and none is crash-looping. Pods of Jobs, and pods that a scale-down has removed, are not waited for. The controller recognizes a scale-down only in a ReplicaSet or StatefulSet that it may read. For other workloads, it waits at most an hour for missing pods. With this field, a wave has at most 100 nodes. Default: `false`. Has no effect if `orchestrationType` is `Manual`.","type":"boolean"},
         "podHoldTimeout":{"description":"The longest wait for pods with a do-not-disturb annotation, without a controller, or matching `podHoldSelector`. The jobs that hold nodes when the pool first has room share one such wait. For later jobs, the time counts from when their node is tainted. For other pods, it counts from when no other node can be updated. With `0s`, no pod is waited for. Default: no limit, but one hour for an annotated service. The value is a duration such as 90s, 1h30m or 2d.","maxLength":5000,"x-kubernetes-int-or-string":true,"pattern":"^ *[+]?(0|([\\d.]+ ?[a-zµμ]+ ?)+) *$","x-kubernetes-validations":[{"rule":"type(self) == string || self == 0","message":"needs a unit, as in 600s or 10m"}]},
         "podHoldSelector":{"description":"A node waits until its matching pods have ended, in any namespace, or until `podHoldTimeout`. That includes pods which no drain evicts, such as those of DaemonSets. Written as for kubectl's `--selector`. Default: not set.","maxLength":5000,"type":"string","pattern":"^.{1,}$"},
         "compareWithBaseline":{"description":"Whether an updated node counts as unavailable while it is degraded. That means fewer devices or huge pages than before, a new taint or problem condition, or a static or DaemonSet pod that is not ready. CPU, memory and storage may shrink. Devices of DRA drivers count if the controller may read ResourceSlices. Default: `true`.","type":"boolean"},
         "recoveryTimeout":{"description":"How long a node may be degraded or missing after its update before it counts as failed. Default: `30m`. The value is a duration such as 90s, 1h30m or 2d.","maxLength":5000,"x-kubernetes-int-or-string":true,"pattern":"^ *[+]?(0|([\\d.]+ ?[a-zµμ]+ ?)+) *$","x-kubernetes-validations":[{"rule":"type(self) == string || self == 0","message":"needs a unit, as in 600s or 10m"}]},
         "mayChange":{"maxItems":100,"description":"Resources, DRA drivers, keys of node or device taints, condition types and workloads (`namespace/name` of a Deployment, StatefulSet or DaemonSet) that an update may change. A name that ends with `*` is a prefix. Default: none.","type":"array",
         "items":{"maxLength":5000,"type":"string","pattern":"^[\\w./-]{1,320}\\*?$"}},
         "workloadNamespaces":{"maxItems":100,"description":"The namespaces whose workloads can stop the rollout. A name that ends with `*` is a prefix, and an empty list means none. Other workloads do not restart a soak, and `waitForPods` ignores them. PodDisruptionBudgets still apply in every namespace. So do the checks of the node itself, which include DaemonSet pods and static pods. Default: all namespaces.","type":"array",
         "items":{"maxLength":5000,"type":"string","pattern":"^([a-z0-9-]{1,63}\\*?|\\*)$"}},
         "checks":{"maxItems":10,"description":"Requests or Prometheus queries that must pass before the update of a node, after it, or both. They are repeated, so they must not change anything. Default: none.","type":"array",
         "items":{"required":["name"],"type":"object",
         "properties":{
         "name":{"description":"The name that is shown in reports.","maxLength":5000,"type":"string","pattern":"^[A-Za-z0-9][\\w.-]{0,62}$"},
         "when":{"enum":["before","after","both"],"description":"Whether it runs before the update of a node, after it, or both. Default: `both`.","type":"string"},
         "url":{"description":"The address to request. Variables such as `$(NODE_NAME)` are replaced. Redirects are not followed, and a response may have at most 1 MiB. A check fails if a cache has answered. Default: the key `url` of the Secret.","maxLength":5000,"type":"string","pattern":"^https?://[^\\s/?#@\\\\]{1,300}([/?]\\S{0,})?$"},
         "headers":{"maxProperties":20,"description":"More headers of the request. Credentials belong in `secret`.","type":"object",
         "additionalProperties":{"maxLength":5000,"type":"string","pattern":"^[ -~]{0,1000}$"}},
         "command":{"maxItems":100,"minItems":1,"description":"Not allowed in an InPlacePool. Use `url`.","type":"array",
         "items":{"maxLength":5000,"type":"string","pattern":"^[^\\0]{1,}$"}},
         "secret":{"description":"The Secret with the request's credentials, as `namespace/name`. It must be in the controller's namespace.","maxLength":5000,"type":"string","pattern":"^[a-z0-9-]{1,63}/[a-z0-9][a-z0-9.-]{0,252}$"},
         "secretDirectory":{"description":"Not allowed in an InPlacePool. Use `secret`.","maxLength":5000,"type":"string","pattern":"^[^\\0]{1,1000}$"},
         "timeout":{"description":"How long the request may take, at most `2m`. Default: `10s`.","maxLength":5000,"type":"string","pattern":"^(0|(\\d{1,5}(\\.\\d{1,6})?(ms|s|m|h)){1,4})$"},
         "query":{"description":"A PromQL query whose result must be empty. `url` is then the address of Prometheus.","maxLength":5000,"type":"string","pattern":"^\\s{0,100}\\S[\\s\\S]{0,}$"}},"x-kubernetes-preserve-unknown-fields":true,"x-kubernetes-validations":[{"rule":"size(dyn(self)) == ((((has(dyn(self).name) ? 1 : 0) + (has(dyn(self).when) ? 1 : 0)) + ((has(dyn(self).url) ? 1 : 0) + (has(dyn(self).headers) ? 1 : 0))) + (((has(dyn(self).command) ? 1 : 0) + (has(dyn(self).secret) ? 1 : 0)) + ((has(dyn(self).secretDirectory) ? 1 : 0) + ((has(dyn(self).timeout) ? 1 : 0) + (has(dyn(self).query) ? 1 : 0)))))","message":"has an unknown key; the keys are name, when, url, headers, secret, timeout, query"},{"rule":"!has(self.command) && !has(self.secretDirectory)","message":"must not have command or secretDirectory, because a pool runs nothing in the controller; use url and secret"}]}},
         "hooks":{"maxItems":10,"description":"Requests that are sent before and after the update of a node, even if it fails. They must be safe to repeat. Default: none.","type":"array",
         "items":{"required":["name"],"type":"object",
         "properties":{
         "name":{"description":"The name that is shown in reports.","maxLength":5000,"type":"string","pattern":"^[A-Za-z0-9][\\w.-]{0,62}$"},
         "when":{"enum":["before","after","both"],"description":"Whether it runs before the update of a node, after it, or both. Default: `both`.","type":"string"},
         "url":{"description":"The address to request. Variables such as `$(NODE_NAME)` are replaced. Redirects are not followed, and a response may have at most 1 MiB. A check fails if a cache has answered. Default: the key `url` of the Secret.","maxLength":5000,"type":"string","pattern":"^https?://[^\\s/?#@\\\\]{1,300}([/?]\\S{0,})?$"},
         "headers":{"maxProperties":20,"description":"More headers of the request. Credentials belong in `secret`.","type":"object",
         "additionalProperties":{"maxLength":5000,"type":"string","pattern":"^[ -~]{0,1000}$"}},
         "command":{"maxItems":100,"minItems":1,"description":"Not allowed in an InPlacePool. Use `url`.","type":"array",
         "items":{"maxLength":5000,"type":"string","pattern":"^[^\\0]{1,}$"}},
         "secret":{"description":"The Secret with the request's credentials, as `namespace/name`. It must be in the controller's namespace.","maxLength":5000,"type":"string","pattern":"^[a-z0-9-]{1,63}/[a-z0-9][a-z0-9.-]{0,252}$"},
         "secretDirectory":{"description":"Not allowed in an InPlacePool. Use `secret`.","maxLength":5000,"type":"string","pattern":"^[^\\0]{1,1000}$"},
         "timeout":{"description":"How long the request may take, at most `30m`. Default: `10s`.","maxLength":5000,"type":"string","pattern":"^(0|(\\d{1,5}(\\.\\d{1,6})?(ms|s|m|h)){1,4})$"},
         "notification":{"description":"If true, the rollout does not wait for the hook. The hook is tried at least four times, and a failure is reported as an Event. Messages that still wait are lost if the controller crashes. One extra message, with the outcome `failed`, is sent when a failing workload needs manual action.","type":"boolean"},
         "body":{"x-kubernetes-preserve-unknown-fields":true,"description":"The JSON to send. Variables are replaced in its strings. Under keys that chats display, such as `text` or `blocks`, the value of a variable cannot mention anyone or hide a link behind a label.","type":"object"}},"x-kubernetes-preserve-unknown-fields":true,"x-kubernetes-validations":[{"rule":"size(dyn(self)) == ((((has(dyn(self).name) ? 1 : 0) + (has(dyn(self).when) ? 1 : 0)) + ((has(dyn(self).url) ? 1 : 0) + ((has(dyn(self).headers) ? 1 : 0) + (has(dyn(self).command) ? 1 : 0)))) + (((has(dyn(self).secret) ? 1 : 0) + (has(dyn(self).secretDirectory) ? 1 : 0)) + ((has(dyn(self).timeout) ? 1 : 0) + ((has(dyn(self).notification) ? 1 : 0) + (has(dyn(self).body) ? 1 : 0)))))","message":"has an unknown key; the keys are name, when, url, headers, secret, timeout, notification, body"},{"rule":"!has(self.command) && !has(self.secretDirectory)","message":"must not have command or secretDirectory, because a pool runs nothing in the controller; use url and secret"}]}},
         "order":{"enum":["zone-balanced","zone-by-zone","oldest","fewest-pods"],"description":"Order in which nodes are updated. Within a zone, which is the label `topology.kubernetes.io/zone`, the oldest node goes first. `zone-by-zone` takes the zones alphabetically, and leaves a zone only when each of its nodes is updated, failed or held. To finish one rack at a time, use the racks as zones. In an InPlacePool, hosts that asked for the update earlier go first. Names break ties. Default: `zone-balanced`. Has no effect if `orchestrationType` is `Manual`.","type":"string"},
         "maxUnavailable":{"minimum":0,"maximum":9007199254740991,"description":"Maximum number of the pool's nodes that are unavailable at once, and never more than 200. A percentage is rounded down, but not to zero. With `0`, no update starts. Default: `1`. The value is a whole number or a percentage such as 25%.","maxLength":5000,"x-kubernetes-int-or-string":true,"pattern":"^\\d{1,9}%$"},
         "maxUnavailablePer":{"maxProperties":5,"description":"Maximum number of the pool's nodes that are unavailable at once for each value of a label, such as `{ example.com/rack: 1 }`. Nodes without the label count as one group, and a node that disappeared during its update counts in every group. The limit also covers nodes that you select. `maxUnavailable` still applies. Default: no limit.","type":"object",
         "additionalProperties":{"minimum":1,"maximum":9007199254740991,"type":"integer"}},
         "failureBudget":{"minimum":0,"maximum":9007199254740991,"description":"No update starts while more than this many nodes have failed. Default: no limit. Deprecated. Use `stopAfterFailures`, with a number that is higher by one. Only `failureBudget` takes a percentage. The value is a whole number or a percentage such as 25%. Has no effect if `orchestrationType` is `Manual`.","maxLength":5000,"x-kubernetes-int-or-string":true,"pattern":"^\\d{1,9}%$"},
         "manualMaximumParallel":{"minimum":0,"maximum":9007199254740991,"description":"Maximum number of nodes that are updated at once if `orchestrationType` is `Manual`. Default: the same as `maxUnavailable`.","type":"integer"},
         "vocabulary":{"enum":["gep","shipped"],"description":"Which labels and conditions are written on nodes: those of the proposal GEP-0031 (`gep`), or those that Gardener uses (`shipped`). Default: `gep`.","type":"string"},
         "owner":{"description":"Not allowed in an InPlacePool.","maxLength":5000,"type":"string","pattern":"[\\s\\S]"},
         "skipForeignCordons":{"description":"Whether automatic selection skips nodes that someone else cordoned. Default: `true`. Has no effect if `orchestrationType` is `Manual`.","type":"boolean"},
         "drainDespiteImpossibleBudgets":{"maxItems":100,"description":"Whether pods are deleted at the drain timeout if their PodDisruptionBudget can never allow the drain. A list names such PodDisruptionBudgets. `true` means all, except those that began to block during this rollout. Nothing is deleted while another pod would still block the drain, or if Kubernetes cannot compute the PodDisruptionBudget. If `onDrainTimeout` is set, this field only lets such drains begin. Default: `false`. The value is true, false or a list of at most 100 disruption budgets as namespace/name.","x-kubernetes-preserve-unknown-fields":true,"minLength":1,"maxLength":0,"minimum":1,"maximum":0,"minProperties":1,"maxProperties":0,
         "items":{"maxLength":5000,"type":"string","pattern":"^[a-z0-9-]{1,63}/[^/\\s*]{1,253}$"}},
         "taintAfterUpdate":{"description":"Whether an updated node gets the taint `critical-components-not-ready` when it is uncordoned. Another component has to remove the taint, as in Gardener's shoots. Default: `false`.","type":"boolean"},
         "replaceUnhealthy":{"description":"Has no effect in an InPlacePool.","type":"boolean"},
         "waitMinReadySeconds":{"description":"Has no effect in an InPlacePool.","type":"boolean"},
         "loadBalancerDelay":{"description":"How long a cordoned node waits for its load balancers to drop it. The evictions and the drain timeout start after this delay. The node has the label `node.kubernetes.io/exclude-from-external-load-balancers=true` until it is uncordoned. MetalLB, Calico with BGP, and the load balancers of a cloud-controller-manager obey that label. A Service with `externalTrafficPolicy: Local` is unreachable during the delay if all its pods are on such nodes, so spread them over more nodes than `maxUnavailable`. A node gets no label and does not wait if it is not `Ready`, if you force its drain, or if no other node can take traffic. `0s` sets no label. Default: no delay. The value is a duration such as 90s, 1h30m or 2d.","maxLength":5000,"x-kubernetes-int-or-string":true,"pattern":"^ *[+]?(0|([\\d.]+ ?[a-zµμ]+ ?)+) *$","x-kubernetes-validations":[{"rule":"type(self) == string || self == 0","message":"needs a unit, as in 600s or 10m"}]},
         "drainTimeout":{"description":"How long a drain may go on without progress, or after its window has closed, until `onDrainTimeout` applies. Default: not set, and a drain times out after two hours without progress. The value is a duration such as 90s, 1h30m or 2d.","maxLength":5000,"x-kubernetes-int-or-string":true,"pattern":"^ *[+]?(0|([\\d.]+ ?[a-zµμ]+ ?)+) *$","x-kubernetes-validations":[{"rule":"type(self) == string || self == 0","message":"needs a unit, as in 600s or 10m"}]},
         "onDrainTimeout":{"enum":["give-back","wait","force"],"description":"What happens at the drain timeout. `give-back` uncordons the node without updating it. `wait` keeps draining. `force` deletes the remaining pods, whatever protects them. Default: not set, and the node is uncordoned unless `drainDespiteImpossibleBudgets` deletes its pods.","type":"string"},
         "drainPodSelector":{"description":"The pods to drain, written as for kubectl's `--pod-selector`, or `none`. The others stay on the node during its update. Default: not set, and all pods are drained.","maxLength":5000,"type":"string","pattern":"^.{1,}$"},
         "updateTimeout":{"description":"How long `prepare` may take, and `apply` together with the reboot. Default: `20m`. The value is a duration such as 90s, 1h30m or 2d.","maxLength":5000,"x-kubernetes-int-or-string":true,"pattern":"^ *[+]?(0|([\\d.]+ ?[a-zµμ]+ ?)+) *$","x-kubernetes-validations":[{"rule":"type(self) == string || self == 0","message":"needs a unit, as in 600s or 10m"}]},
         "healthTimeout":{"description":"Has no effect in an InPlacePool. The value is a duration such as 90s, 1h30m or 2d.","maxLength":5000,"x-kubernetes-int-or-string":true,"pattern":"^ *[+]?(0|([\\d.]+ ?[a-zµμ]+ ?)+) *$","x-kubernetes-validations":[{"rule":"type(self) == string || self == 0","message":"needs a unit, as in 600s or 10m"}]},
         "drainTimeoutMilliseconds":{"minimum":0,"maximum":9007199254740991,"description":"`drainTimeout` in milliseconds. Deprecated. Use `drainTimeout`.","type":"integer"},
         "updateTimeoutMilliseconds":{"minimum":0,"maximum":9007199254740991,"description":"`updateTimeout` in milliseconds. Deprecated. Use `updateTimeout`.","type":"integer"},
         "healthTimeoutMilliseconds":{"minimum":0,"maximum":9007199254740991,"description":"Has no effect in an InPlacePool.","type":"integer"},
         "maximumRejectedResults":{"minimum":0,"maximum":9007199254740991,"description":"How many times in a row a node is drained again because its agent reported the wrong target, before it fails. Default: `3`.","type":"integer"},
         "maximumParallelEvictions":{"minimum":0,"maximum":9007199254740991,"description":"Maximum number of evictions in progress on one node. A pod with attachable volumes counts until it is gone or stuck. Set 1 if your storage system moves one volume at a time. Default: `10`.","type":"integer"}},"x-kubernetes-preserve-unknown-fields":true,"x-kubernetes-validations":[{"rule":"size(dyn(self)) == ((((((has(dyn(self).window) ? 1 : 0) + (has(dyn(self).timeZone) ? 1 : 0)) + ((has(dyn(self).excludedDays) ? 1 : 0) + ((has(dyn(self).expectedNodeDuration) ? 1 : 0) + (has(dyn(self).canary) ? 1 : 0)))) + (((has(dyn(self).soak) ? 1 : 0) + (has(dyn(self).pauseBetweenWaves) ? 1 : 0)) + ((has(dyn(self).stopAfterFailures) ? 1 : 0) + ((has(dyn(self).waitForPods) ? 1 : 0) + (has(dyn(self).podHoldTimeout) ? 1 : 0))))) + ((((has(dyn(self).podHoldSelector) ? 1 : 0) + (has(dyn(self).compareWithBaseline) ? 1 : 0)) + ((has(dyn(self).recoveryTimeout) ? 1 : 0) + ((has(dyn(self).mayChange) ? 1 : 0) + (has(dyn(self).workloadNamespaces) ? 1 : 0)))) + (((has(dyn(self).checks) ? 1 : 0) + (has(dyn(self).hooks) ? 1 : 0)) + ((has(dyn(self).order) ? 1 : 0) + ((has(dyn(self).maxUnavailable) ? 1 : 0) + (has(dyn(self).maxUnavailablePer) ? 1 : 0)))))) + (((((has(dyn(self).failureBudget) ? 1 : 0) + (has(dyn(self).manualMaximumParallel) ? 1 : 0)) + ((has(dyn(self).vocabulary) ? 1 : 0) + ((has(dyn(self).owner) ? 1 : 0) + (has(dyn(self).skipForeignCordons) ? 1 : 0)))) + (((has(dyn(self).drainDespiteImpossibleBudgets) ? 1 : 0) + (has(dyn(self).taintAfterUpdate) ? 1 : 0)) + ((has(dyn(self).replaceUnhealthy) ? 1 : 0) + ((has(dyn(self).waitMinReadySeconds) ? 1 : 0) + (has(dyn(self).loadBalancerDelay) ? 1 : 0))))) + ((((has(dyn(self).drainTimeout) ? 1 : 0) + (has(dyn(self).onDrainTimeout) ? 1 : 0)) + ((has(dyn(self).drainPodSelector) ? 1 : 0) + ((has(dyn(self).updateTimeout) ? 1 : 0) + (has(dyn(self).healthTimeout) ? 1 : 0)))) + (((has(dyn(self).drainTimeoutMilliseconds) ? 1 : 0) + (has(dyn(self).updateTimeoutMilliseconds) ? 1 : 0)) + ((has(dyn(self).healthTimeoutMilliseconds) ? 1 : 0) + ((has(dyn(self).maximumRejectedResults) ? 1 : 0) + (has(dyn(self).maximumParallelEvictions) ? 1 : 0)))))))","message":"has an unknown key; `kubectl inplace validate -f FILE` names it, and `kubectl explain inplacepool.spec.policy` lists the keys"}]}},"required":["nodeSelector","upToDate"],"x-kubernetes-validations":[{"rule":"has(self.apply) || (has(self.reboot) && self.reboot != 'Never')","message":"apply is required unless reboot is Always or IfRequired"}]},
         "status":{"description":"Observed state.","type":"object",
         "properties":{
         "observedGeneration":{"description":"The generation that this status describes. It is -1 until a controller has seen the pool.","type":"integer"},
         "nodes":{"description":"Number of nodes in the pool.","type":"integer"},
         "updatedNodes":{"description":"Number of nodes that are up to date, and on which no update runs or has failed.","type":"integer"},
         "updatingNodes":{"description":"Number of nodes that are being drained or updated, or have not yet recovered from their update.","type":"integer"},
         "failedNodes":{"description":"Number of nodes whose update failed or is overdue, or that have not recovered from it in time.","type":"integer"},
         "pendingKubernetesVersion":{"description":"The Kubernetes version of a rollout that has begun on a node and is not complete. Another version is refused unless the annotation `inplace.gardener.cloud/force-kubernetes-version` names it.","type":"string","maxLength":64},
         "conditions":{"description":"`Complete`: every node is up to date and has passed all checks. Nodes that are set aside do not count, but the reason is then `NodesSetAside`, and the message names them. `Blocked`: the rollout needs manual action. In a script, wait for `Complete`, and alert on `Blocked`. The others follow kstatus, for Helm 4's `--wait` and Flux's health checks.","type":"array",
         "items":{"description":"A condition of an InPlacePool.","type":"object",
         "properties":{
         "type":{"description":"`Complete`, `Blocked`, `Ready`, `Reconciling` or `Stalled`. `Ready`: the pool has been complete since its `spec` last changed, and is not blocked, so it stays true during later reboots. `Reconciling`: the pool has not been complete since then, and is not blocked. `Stalled` equals `Blocked`.","type":"string","maxLength":316},
         "status":{"description":"Whether the condition is true.","type":"string","enum":["True","False","Unknown"]},
         "observedGeneration":{"description":"The generation of the pool that the condition describes.","type":"integer"},
         "lastTransitionTime":{"description":"When `status` last changed.","type":"string","pattern":"^\\d{4}-\\d\\d-\\d\\d[T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z|[+-]\\d\\d:\\d\\d)$"},
         "reason":{"description":"The code of the reason in CamelCase, such as `CanaryFailed`.","type":"string","maxLength":1024},
         "message":{"description":"The cause, and what to do.","type":"string","maxLength":32768}},"required":["type","status","lastTransitionTime","reason","message"]},"maxItems":8,"x-kubernetes-list-type":"map","x-kubernetes-list-map-keys":["type"]},
         "record":{"description":"The stored state of the rollout, in an internal format. Do not edit it.","type":"string","maxLength":262144}},
         "default":{"observedGeneration":-1}}},"required":["spec"],"x-kubernetes-validations":[{"rule":"!has(self.spec.after) || !(self.metadata.name in self.spec.after)","message":"spec.after must not name the pool itself"}]}
      subresources:
        status: {}
      additionalPrinterColumns:
        - name: Target
          type: string
          jsonPath: .spec.target
        - name: Kubernetes
          type: string
          jsonPath: .spec.kubernetesVersion
          priority: 1
        - name: Nodes
          type: integer
          jsonPath: .status.nodes
        - name: Updated
          type: integer
          jsonPath: .status.updatedNodes
        - name: Updating
          type: integer
          jsonPath: .status.updatingNodes
        - name: Failed
          type: integer
          jsonPath: .status.failedNodes
        - name: Ready
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].status
          priority: 1
        - name: Complete
          type: string
          jsonPath: .status.conditions[?(@.type=="Complete")].status
        - name: Reason
          type: string
          jsonPath: .status.conditions[?(@.type=="Complete")].reason
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
