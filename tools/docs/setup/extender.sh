# Runs a real kube-scheduler with the scheduler.yaml of examples/seed-webhook against the
# webhook, over TLS.
source "$REPO/tools/docs/setup/programs.sh"
service=gardener-inplace-admission.gardener-inplace.svc
feature=RestartAllContainersOnContainerExits

sed 's/^questions: \[/&declared-features, /' webhook.yaml > extender.yaml
printf '%s\n' 'certificateFile: tls.crt' 'keyFile: tls.key' 'port: 0' 'probePort: 0' >> extender.yaml
kubectl create -f - <<YAML
{ "apiVersion": "v1", "kind": "Node", "metadata": { "name": "old" }, "status": { "capacity": { "pods": "9" } } }
{ "apiVersion": "v1", "kind": "Node", "metadata": { "name": "new" }, "spec": { "unschedulable": true },
  "status": { "capacity": { "pods": "9" }, "declaredFeatures": ["$feature"] } }
YAML
gardener-inplace-admission --config extender.yaml &> webhook.log &
port=$(port_of webhook.log 'Webhook started')

# This cluster has no DNS, so the scheduler connects to loopback. It still checks the Service's name
# in the certificate.
grep -qF "urlPrefix: https://$service/" scheduler.yaml
sed -E "s|$service|127.0.0.1:$port|; s|( *)caFile: .*|\1caFile: tls.crt\n\1serverName: $service|" scheduler.yaml > local.yaml
cat >> local.yaml <<YAML
clientConnection: { kubeconfig: "$KUBECONFIG" }
leaderElection: { leaderElect: false }
profiles: [{ plugins: { multiPoint: { disabled: [{ name: NodeDeclaredFeatures }] } } }]
YAML
kube-scheduler --config local.yaml --secure-port 0 &> scheduler.log &

kubectl create -f - <<YAML
apiVersion: v1
kind: Pod
metadata: { name: app }
spec:
  tolerations: [{ key: node.kubernetes.io/not-ready, operator: Exists }]
  containers:
    - name: app
      image: registry.example/app
      restartPolicy: Never
      restartPolicyRules: [{ action: RestartAllContainers, exitCodes: { operator: In, values: [42] } }]
YAML
pod_has() { [[ $(kubectl get pod app -o "jsonpath={$1}") == *"$2"* ]]; }
eventually pod_has .status.conditions "$feature"
kubectl uncordon new
eventually pod_has .spec.nodeName new
