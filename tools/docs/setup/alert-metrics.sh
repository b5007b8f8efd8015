# Checks that the running programs export every metric that the alerts of examples/alerts.yaml use.
source "$REPO/tools/docs/setup/programs.sh"

echo '{ namespace: shoot--dev--demo, probePort: 0 }' > scraped-controller.yaml
echo '{ kubernetesVersion: 1.37.2, port: 0, probePort: 0 }' > scraped-webhook.yaml
gardener-inplace-controller --config scraped-controller.yaml &> controller.log &
gardener-inplace-admission --config scraped-webhook.yaml &> webhook.log &
kubectl inplace roll gpu --follow --yes --probe-port 0 &> conductor.log &
conductor=$(eventually grep -so 'on port [0-9]*' conductor.log | tr -dc 0-9)
ports=("$(port_of controller.log '"url"')" "$(port_of webhook.log 'Probes started')")

scrape='for (const port of process.argv.slice(1)) console.log(await (await fetch(`http://127.0.0.1:${port}/metrics`)).text())'
is_exported() { [[ $(node --input-type=module -e "$scrape" "${ports[@]}") == *"$1"* ]]; }
names=$(grep -oE 'gardener_inplace_\w+|\w+_\w+\{' alerts.yaml | tr -d '{' | sort -u)
for name in $names; do eventually is_exported "# TYPE $name "; done
leader=$(grep -o 'leader_election_master_status{[^}]*}' alerts.yaml)
eventually is_exported "$leader 1"

ports=("$conductor")
for series in 'gardener_inplace_rollout_state{pool="gpu",state="done"} 1' 'gardener_inplace_nodes{pool="gpu"' 'rest_client_requests_total{' \
  '# TYPE controller_runtime_reconcile_errors_total '; do
  eventually is_exported "$series"
done
