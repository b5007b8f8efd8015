# Applies the page's pool.yaml with a local stand-in for Prometheus and Slack, and installs a kernel in the playground.
# One alert fires, and messages go to chat.log. The stand-in outlives its block, and ends when service.url is removed.
set -eo pipefail
service='
  const fs = require("node:fs");
  const result = [{ metric: { alertname: "CephHealthError" }, value: [0, "1"] }];
  const server = require("node:http").createServer(async (request, response) => {
    if (request.method === "POST") fs.appendFileSync("chat.log", (await require("node:stream/consumers").json(request)).text + "\n");
    response.end(JSON.stringify({ status: "success", data: { resultType: "vector", result } }));
  });
  server.listen(0, "127.0.0.1", () => {
    fs.writeFileSync("service.url", "http://127.0.0.1:" + server.address().port);
    setInterval(() => (fs.existsSync("service.url") && process.uptime() < 600) || process.exit(), 200);
  });'
node -e 'child_process.spawn(process.execPath, ["-e", process.argv[1]], { detached: true, stdio: "ignore" }).unref()' "$service"
until [ -s service.url ]; do sleep 0.2; done
url=$(cat service.url)
kubectl create secret generic slack -n default --from-literal=url="$url" --dry-run=client -o json | kubectl create -f -
sed "s|https://prometheus.example.com|$url|; s|inplace/slack|default/slack|" pool.yaml | kubectl apply -f -
kubectl inplace status --wait --timeout 3m
install-kernel 6.12.2
