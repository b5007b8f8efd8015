# Brings about the situations of docs/troubleshoot.md in the playground with the InPlacePool
# `reboot`. The argument names a function below.
set -eo pipefail

# Retries a command for up to five minutes, then prints the pool's status and fails.
retry_until() {
  local deadline=$((SECONDS + 300))
  until "$@"; do
    ((SECONDS < deadline)) || { kubectl inplace status; echo "Timed out waiting for: $*"; return 1; } >&2
    sleep 1
  done
}

explains() { [[ $(kubectl inplace explain "$1") == *"$2"* ]]; }

# Like `explains`, but skips two minutes of the controller's waits after each miss. A skip restarts
# a running soak.
explains_later() {
  explains "$@" && return
  kubectl annotate inplacepool reboot playground/skip=2m --overwrite
  return 1
}

is_complete() { [[ $(kubectl get inplacepool reboot -o 'jsonpath={.status.conditions[?(@.type=="Complete")].status}') == True ]]; }

# The holds make metal-1 the canary, however slowly the controller notices the new kernel.
install_on_metal_1_first() {
  kubectl inplace hold metal-2 metal-3 metal-4
  install-kernel "$1"
  retry_until explains metal-1 "$2"
  kubectl inplace release metal-2 metal-3 metal-4
}

# Creates a Deployment that needs a declared feature, which the page only names.
other_objects() {
  kubectl create namespace research --dry-run=client -o json | kubectl create -f -
  kubectl create -f - <<YAML
apiVersion: apps/v1
kind: Deployment
metadata: { name: trainer, namespace: research }
spec:
  replicas: 0
  selector: { matchLabels: { app: trainer } }
  template:
    metadata: { labels: { app: trainer } }
    spec:
      containers:
        - name: trainer
          image: trainer
          restartPolicy: Never
          restartPolicyRules: [{ action: RestartAllContainers, exitCodes: { operator: In, values: [42] } }]
YAML
}

# The Deployment `web` crashes on metal-1, and has stopped the rollout.
crashing_application() {
  install_on_metal_1_first 6.12.2-crashing 'kernel 6.12.2-crashing'
  retry_until explains metal-1 'is crash-looping'
  retry_until explains_later reboot 'kubectl cordon metal-1'
}

# A fixed kernel is waiting. A pause, a hold and the budget of the crashing pods each keep it from
# metal-1.
blocked_fix() {
  kubectl inplace set-aside default/web --undo
  retry_until explains_later reboot 'kubectl cordon metal-1'
  kubectl patch pdb web -p '{"spec":{"minAvailable":4}}'
  kubectl inplace hold metal-1
  install-kernel 6.12.3
}

budget_blocks_fix() { retry_until explains metal-1 unhealthyPodEvictionPolicy; }

# Lets the fix finish. Then a database with a single replica blocks the drain of metal-2.
stuck_drain() {
  retry_until explains metal-1 'kernel 6.12.3'
  kubectl patch pdb web -p '{"spec":{"minAvailable":0}}'
  retry_until is_complete
  kubectl create -f - <<YAML
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  replicas: 1
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec: { nodeSelector: { kubernetes.io/hostname: metal-2 }, containers: [{ name: db, image: db }] }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: db }
spec: { minAvailable: 1, selector: { matchLabels: { app: db } } }
YAML
  retry_until explains metal-2 'default/db'
  kubectl inplace request metal-2 --yes
  retry_until explains metal-2 'pool reboot: Draining'
}

# Removes the database. Then the update of metal-1 fails.
failed_update() {
  kubectl inplace request metal-2 --undo
  kubectl inplace release metal-2
  kubectl delete pdb/db deployment/db --wait=false
  retry_until is_complete
  install_on_metal_1_first 6.12.4-broken 'pool reboot: Failed'
}

# The kernel is still broken, so the retry fails too.
failed_retry() { retry_until explains metal-1 'pool reboot: Failed'; }

"$1"
