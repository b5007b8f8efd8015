// `node install-agent.mjs install|uninstall`, in the privileged init container of the agent's
// DaemonSet. It runs the installer of the image's agent on the host, and waits while an update runs
// there.
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const updateIsRunning = 75;
const retrySeconds = 10;
const configFile = '/scratch/agent.json';

const [command] = process.argv.slice(2);
const { NODE_NAME: nodeName, AGENT_CONFIG: config } = process.env;
if ((command !== 'install' && command !== 'uninstall') || !nodeName || !config) {
  console.error('usage: NODE_NAME=NAME AGENT_CONFIG=JSON node install-agent.mjs install|uninstall');
  process.exit(2);
}
writeFileSync(
  configFile,
  `${JSON.stringify({ ...JSON.parse(config), nodeName }, undefined, 2)}\n`,
  { mode: 0o600 },
);

// The pod shares the host's processes, so the host sees the container's files here. No writable or
// executable folder is needed there.
const container = `/proc/${process.pid}/root`;
const installer = [`${container}/app/bin/gardener-inplace-node-agent`, command];
if (command === 'install') installer.push('--config', `${container}${configFile}`);
const env = { PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin' };

for (;;) {
  const { status, error } = spawnSync('nsenter', ['--target=1', '--mount', '--', ...installer], {
    env,
    stdio: 'inherit',
  });
  if (error) {
    console.error(
      `cannot run nsenter: ${error.message}\n  help: build the image on a base that has it`,
    );
  }
  if (status !== updateIsRunning) process.exit(status ?? 1);
  console.log(`Trying again in ${retrySeconds} s.`);
  await sleep(retrySeconds * 1000);
}
