# Applies the page's reboot.yaml with a local stand-in for Prometheus and Slack. The argument is the
# step: alert, and later chat. The stand-in outlives its block, and ends when service.url is
# removed.
set -eo pipefail
service='
  const fs = require("node:fs");
  const alerts = [{ metric: { alertname: "CephHealthError" }, value: [0, "1"] }];
  const server = require("node:http").createServer(async (request, response) => {
    if (request.method === "POST") fs.appendFileSync("chat.log", (await require("node:stream/consumers").json(request)).text + "\n");
    const result = request.url.startsWith("/firing") ? alerts : [];
    response.end(JSON.stringify({ status: "success", data: { resultType: "vector", result } }));
  });
  server.listen(0, "127.0.0.1", () => {
    fs.writeFileSync("service.url", "http://127.0.0.1:" + server.address().port);
    setInterval(() => (fs.existsSync("service.url") && process.uptime() < 600) || process.exit(), 200);
  });'

# apply_pool firing|quiet. The address decides whether the alert fires, so no update can start
# before the controller knows the hook.
apply_pool() {
  sed "s|https://prometheus.example.com|$(cat service.url)/$1|; s|inplace/slack|default/slack|" reboot.yaml | kubectl apply -f -
}

# Installs a kernel in the playground while one alert fires.
alert() {
  node -e 'child_process.spawn(process.execPath, ["-e", process.argv[1]], { detached: true, stdio: "ignore" }).unref()' "$service"
  until [ -s service.url ]; do sleep 0.2; done
  apply_pool firing
  kubectl inplace status --wait --timeout 3m
  install-kernel 6.12.2
  until [[ $(kubectl inplace explain metal-1) == *CHECK_FAILED*metal-1* ]]; do ((SECONDS < 240)); sleep 1; done
}

# Ends the alert, and waits until chat.log has both messages about the first node.
chat() {
  kubectl create secret generic slack -n default --from-literal=url="$(cat service.url)" --dry-run=client -o json | kubectl create -f -
  apply_pool quiet
  until grep -qs finished chat.log; do ((SECONDS < 240)); sleep 1; done
  rm service.url
}

"$1"
