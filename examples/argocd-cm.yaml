# A health check for InPlacePools. Without it, Argo CD shows an application as healthy even if its
# pool is blocked.
#
# Add the entry to your argocd-cm, and keep the entries that it has:
#   kubectl patch configmap argocd-cm --namespace argocd --type merge \
#     --patch-file examples/argocd-cm.yaml
# If you install Argo CD with its Helm chart, put the entry under configs.cm instead.
apiVersion: v1
kind: ConfigMap
metadata: { name: argocd-cm, namespace: argocd }
data:
  resource.customizations.health.inplace.gardener.cloud_InPlacePool: |
    local status = obj.status or {}

    -- Conditions that describe an earlier spec do not count.
    local current = {}
    for _, condition in ipairs(status.conditions or {}) do
      if condition.observedGeneration == obj.metadata.generation then
        current[condition.type] = condition
      end
    end
    local blocked, ready = current.Blocked, current.Ready

    if status.observedGeneration ~= obj.metadata.generation or blocked == nil or ready == nil then
      return { status = "Progressing", message = "waiting for the controller to read the pool" }
    end
    if blocked.status == "True" then
      return { status = "Degraded", message = blocked.message }
    end
    if obj.spec.paused then
      return { status = "Suspended", message = "the pool is paused" }
    end
    -- Ready stays true during routine reboots, so those do not delay a sync.
    if ready.status == "True" then
      return { status = "Healthy", message = ready.message }
    end
    return { status = "Progressing", message = ready.message }
