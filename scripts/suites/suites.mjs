// The suites of `npm run verify`: everything that `.ci/run` leaves out. tests/README.md and the
// workflows are checked against this list.

/**
 * @typedef {import('./run-stages.mjs').Stage} Stage
 *
 * @typedef {object} Suite
 * @property {string} name
 * @property {string} after the changes that call for it
 * @property {string} command
 * @property {string} [long] the command under `--all`, if it has a long form
 * @property {Stage['needs']} [needs]
 * @property {readonly Stage[]} [builds] what is built once per machine, outside the suite's time
 * @property {true} [needsConda] it fetches programs from conda-forge
 * @property {true} [isTiming] it measures, so publishing does not wait for it
 * @property {string} [notOnGitHub] what it needs that GitHub's runners lack
 */

/** These only end what hangs, so they leave room for a busy machine. */
const minutes = { usual: 120, long: 240, build: 90 };

/** @type {(title: string, command: string) => Stage} */
const goBuild = (title, command) => ({ title, command, minutes: minutes.build, needs: 'Go' });
const controlPlane = goBuild('build Kubernetes', 'npm run control-plane');
const gardener = goBuild('build Gardener', 'npm run interop -- --build');
const notOnGitHub = 'root, cgroup v1';

/** @type {readonly Suite[]} */
export const suites = [
  {
    name: 'real-node',
    after: 'how `node-agent` or `node-update` installs or changes a machine',
    command: 'npm run e2e -- real-node --require',
    needs: 'Go',
    builds: [controlPlane],
    notOnGitHub,
  },
  {
    name: 'image',
    after: 'the Dockerfile, or the manifests of a program',
    command: 'npm run e2e -- image --require',
    needs: 'Go',
    builds: [controlPlane],
    notOnGitHub,
  },
  {
    name: 'kubeadm',
    after: 'InPlacePools, the chart, examples/pools',
    command: 'npm run e2e -- kubeadm --require',
    needs: 'Go',
    builds: [controlPlane],
    notOnGitHub,
  },
  {
    name: 'vm',
    after: 'how `node-agent` or `node-update` runs commands or reboots',
    command: 'npm run e2e -- vm --require',
    needs: 'Go',
    builds: [controlPlane],
    notOnGitHub: 'root',
  },
  {
    name: 'agent-crashes',
    after: 'the steps or the journal of `node-update`, or the adapters of `node-agent`',
    command: 'npm run check -- agent-crashes',
    long: 'npm run check -- agent-crashes --all',
  },
  {
    name: 'interop',
    after: '`controller`, `node-agent`, `node-update`, `cli`, `worker-pool`',
    command: 'npm run interop',
    long: 'npm run interop -- --all',
    needs: 'Go',
    builds: [controlPlane, gardener],
  },
  {
    name: 'garden',
    after: '`admission`, `validation`, `impact`, `next`, the status of machines',
    command: 'npm run check -- garden',
    needs: 'Go',
    builds: [controlPlane, goBuild('build a garden', 'npm run check -- garden --build')],
  },
  {
    name: 'server-conformance',
    after: '`kube-runtime`, `test-cluster`, the CRDs of `api`',
    command: 'npm run check -- server-conformance',
    needs: 'Go',
    builds: [controlPlane],
  },
  {
    name: 'e2e',
    after: '`declared-features`, `admission`, `simulation`, `checkDrain`, chart',
    command:
      'npm run e2e -- declared-features manifests webhook-down drain drain-check way-back shell-agent prometheus monitoring chart helm-wait life --require',
    needsConda: true,
    builds: [controlPlane],
  },
  {
    name: 'oldest-kubernetes',
    after: 'the chart, the manifests, the CRD of InPlacePools, requests to the API server',
    command: 'npm run e2e -- chart helm-wait manifests drain shell-agent --oldest --require',
    needsConda: true,
    builds: [controlPlane],
  },
  {
    name: 'manual',
    after: 'pages with `cluster: real`, metrics, alerts',
    command: 'npm run check -- docs --only real-cluster',
    builds: [controlPlane],
  },
  {
    name: 'matrix',
    after: '`drivers/` or `core/` of `rollout`, `controller`, stored data',
    command: 'npm run check -- matrix',
  },
  {
    name: 'explore',
    after: '`node-state`, `rollout`',
    command: 'npm run check -- explore',
  },
  {
    name: 'years',
    after: 'stops, canaries or rounds in `rollout`',
    command: 'npm run check -- years',
  },
  {
    name: 'oracle',
    after: '`validation`, `declared-features`',
    command: 'npm run check -- oracle',
    needs: 'Go',
    builds: [controlPlane, gardener],
  },
  {
    name: 'release',
    after: 'exports, packaging, dependencies, stored data, image, chart',
    command: 'npm run check -- release',
    long: 'npm run check -- release --all',
    needsConda: true,
    builds: [controlPlane],
  },
  {
    name: 'newer-node',
    after: "code that uses Node's built-ins, dependencies, how a client's objects are read",
    command: 'npm run check -- node-matrix',
    builds: [controlPlane],
  },
  {
    name: 'bench',
    after: 'code on a hot path: plans, informers, filters',
    command: 'npm run bench -- --all',
    isTiming: true,
    needs: 'Go',
    builds: [controlPlane],
  },
];

/**
 * The builds that the suites need, each once, then the suites.
 * @param {readonly Suite[]} chosen
 * @param {boolean} isLong
 * @returns {Stage[]}
 */
export const planStages = (chosen, isLong) => [
  ...new Set(chosen.flatMap(({ builds = [] }) => builds)),
  ...chosen.map(({ name, command, long, needs }) =>
    isLong && long !== undefined
      ? { title: name, needs, command: long, minutes: minutes.long }
      : { title: name, needs, command, minutes: minutes.usual },
  ),
];
