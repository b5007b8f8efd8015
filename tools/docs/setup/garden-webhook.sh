# Stands in for the pods of docs/gardener/webhook.md, which never start here: runs the webhook and
# points its registration at it.
source "$REPO/tools/docs/setup/programs.sh"

openssl req -x509 -newkey rsa:3072 -nodes -keyout local.key -out local.crt -subj /CN=webhook -addext subjectAltName=IP:127.0.0.1
cp webhook.yaml garden.yaml
printf '%s\n' 'certificateFile: local.crt' 'keyFile: local.key' 'port: 0' 'probePort: 0' \
  'featureGates: { InPlaceNodeUpdates: true }' >> garden.yaml
gardener-inplace-admission --config garden.yaml &> garden.log &
webhook=$!
port=$(port_of garden.log 'Webhook started')

grep -qF 'url: https://gardener-inplace-admission.garden.svc/' target.yaml
kubectl get validatingwebhookconfiguration gardener-inplace -o yaml |
  sed -E "s|gardener-inplace-admission.garden.svc|127.0.0.1:$port|; s|caBundle: .*|caBundle: $(base64 < local.crt | tr -d '\n')|" |
  kubectl replace -f -

dry_run() {
  kubectl annotate shoot demo -n garden-dev maintenance.gardener.cloud/operation=reconcile \
    --overwrite --dry-run=server --kubeconfig garden.kubeconfig
}
eventually dry_run

# While the webhook is down, the dry run fails. Operations that Gardener reorders, trims or removes
# do not need the webhook.
kill $webhook
wait $webhook
is_sent() { [[ $("$@" 2>&1) == *'failed calling webhook'* ]]; }
is_sent dry_run
annotate() { kubectl annotate shoot demo -n garden-dev --overwrite --dry-run=server "gardener.cloud/operation=$1"; }
annotate 'rotate-ssh-keypair;rotate-observability-credentials'
annotate 'rotate-ssh-keypair'
is_sent annotate 'rotate-ssh-keypair;rotate-observability-credentials;rotate-ca-start'
is_sent annotate 'rotate-ssh'
