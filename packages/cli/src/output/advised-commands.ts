// Builds every command that a message advises. Each command repeats the flags that say which
// cluster or files are meant, so that it can be pasted.
import { marks } from '@gardener-inplace/api';
import type { Hold, SetAside } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';
import { chunked } from './summarize.js';

type Words = readonly string[];

type Flags = Call['flags'];

export type Commands = ReturnType<typeof commandsFor>;

/**
 * Creates the builders of advised commands for a call of the plugin.
 *
 * @param namespace the namespace of the pool that the advice is about, or an empty string if the
 *   pool has none. Default: the namespace flags of the call.
 * @example
 * commandsFor({ flags: { context: 'prod' } }).retry(['gpu-1']);
 * // 'kubectl inplace retry gpu-1 --context prod'
 */
export function commandsFor({ flags }: Pick<Call, 'flags'>, namespace?: string) {
  const targetKubeconfig = hideKubeconfigContent(flags['target-kubeconfig']);
  const controlFlags = [
    ...flag('--kubeconfig', hideKubeconfigContent(flags.kubeconfig)),
    ...flag('--context', flags.context),
  ];
  const clusterFlags = [
    ...namespaceFlags(flags, namespace),
    ...controlFlags,
    ...flag('--target-kubeconfig', targetKubeconfig),
  ];
  const sourceFlags = fileFlags(flags) ?? clusterFlags;
  const policyFlags = flags.policy === stdin ? [] : flag('--policy', flags.policy);
  const kubectlFlags = targetKubeconfig ? ['--kubeconfig', targetKubeconfig] : controlFlags;

  /** Formats a command of the plugin that needs a cluster. */
  const inCluster = (...words: Words): string => pluginCommand(...words, ...clusterFlags);
  /** Formats a command of the plugin that reads the same files or cluster as this call. */
  const fromSource = (...words: Words): string =>
    pluginCommand(...words, ...sourceFlags, ...policyFlags);
  /** Formats a command of kubectl itself, for the cluster that has the nodes. */
  const kubectl = (...words: Words): string => shellCommand('kubectl', ...words, ...kubectlFlags);

  return {
    status: (pool?: string) => fromSource('status', ...(pool === undefined ? [] : [pool])),
    watch: (pool: string) => inCluster('status', pool, '--watch'),
    explain: (name: string) => fromSource('explain', name),
    drainCheck: (name: string) => fromSource('drain-check', name),
    features: (version: string) =>
      pluginCommand('features', '--kubelet-version', version, ...sourceFlags),
    agentRoles: (pool: string) => pluginCommand('manifests', 'agent', '--pools', pool),
    retry: (nodes: Words) => inCluster('retry', ...firstNodes(nodes)),
    // The command replaces the node's hold, so it repeats the end and the reason of that hold.
    cancelDrain: (node: string, { until, reason }: Hold = {}) =>
      inCluster(
        'hold',
        node,
        '--cancel-drain',
        ...flag('--until', until),
        ...(reason ? [`--reason=${reason}`] : []),
      ),
    release: (nodes: Words) => inCluster('release', ...firstNodes(nodes)),
    releaseFailed: (node: string) => inCluster('release', node, '--failed'),
    pause: (pools: Words) => inCluster('pause', ...pools),
    resume: (pool: string) => inCluster('resume', pool),
    roll: (pool: string) => inCluster('roll', pool),
    select: (node: string, pool?: string) => inCluster('select', node, ...flag('--pool', pool)),
    setAside: (name: string, as: SetAside['as'], pool?: string) =>
      inCluster('set-aside', name, '--because', as, ...flag('--pool', pool)),
    undoSetAside: (name: string, pool?: string) =>
      inCluster('set-aside', name, '--undo', ...flag('--pool', pool)),
    deselect: (nodes: Words) =>
      kubectl('label', 'node', ...firstNodes(nodes), `${marks.selected}-`),
    describe: (nodes: Words) => kubectl('describe', 'node', ...firstNodes(nodes)),
    readOnHost: (files: Words) => continuedLines(`sudo ${printFiles}`, ...files),
    // The pod of `kubectl debug` has the host's files below /host.
    readThroughPod: (node: string, files: Words) =>
      continuedLines(
        kubectl('debug', `node/${node}`, '--attach', '--image=busybox', '--profile=general'),
        `-- ${printFiles}`,
        ...files.map((file) => `/host${file}`),
      ),
    pods: (podNamespace: string) => kubectl('get', 'pods', '-n', podNamespace),
    // Both change the cordon's owner first. Otherwise a controller could remove the new cordon, or
    // lose a cordon that it sets right after the uncordon.
    cordon: (nodes: Words, owner: string) =>
      chunked(nodes, namesPerCommand).flatMap((chunk) => [
        kubectl('annotate', 'node', ...chunk, `${marks.cordonOwner}=${owner}`, '--overwrite'),
        kubectl('cordon', ...chunk),
      ]),
    uncordon: (nodes: Words) =>
      chunked(nodes, namesPerCommand).flatMap((chunk) => [
        kubectl('annotate', 'node', ...chunk, `${marks.cordonOwner}-`),
        kubectl('uncordon', ...chunk),
      ]),
    deletePods: (podNamespace: string, pods: Words) =>
      chunked(pods, namesPerCommand).map((chunk) =>
        kubectl(
          'delete',
          'pod',
          '-n',
          podNamespace,
          ...chunk,
          '--ignore-not-found',
          '--wait=false',
        ),
      ),
  };
}

/** Prints whole files, each of several below its name. */
const printFiles = 'tail -n +1';

/** Spreads a command that is too long for a terminal over several lines. */
const continuedLines = (...parts: Words): Words => parts.join(' \\\n  ').split('\n');

/**
 * After ten requests, kubectl sends only five a second. Several short commands therefore finish
 * much sooner than one long command.
 */
const namesPerCommand = 10;

/** The limit keeps a line short in a large pool. The next report names the remaining nodes. */
const maxNodesInCommand = 10;

const firstNodes = (nodes: Words): Words => nodes.slice(0, maxNodesInCommand);

function namespaceFlags(flags: Flags, poolNamespace: string | undefined): Words {
  if (poolNamespace === undefined) {
    return flags['all-namespaces'] ? ['-A'] : flag('-n', flags.namespace);
  }

  // If the pool was found in the namespace of the kubeconfig's context, it will be found again.
  const usesContextNamespace =
    flags.namespace === undefined && !flags['all-namespaces'] && flags.filename === undefined;
  return usesContextNamespace ? [] : flag('-n', poolNamespace);
}

/** The file name that means standard input, which an advised command cannot read again. */
const stdin = '-';

/** Returns the flags that read the same files again, or undefined if there are no such files. */
function fileFlags({ filename, recursive }: Flags): Words | undefined {
  if (filename === undefined) return undefined;
  if (filename.some((paths) => paths.split(',').includes(stdin))) return undefined;

  const files = filename.flatMap((path) => ['-f', path]);
  return recursive ? [...files, '-R'] : files;
}

const flag = (name: string, value: string | undefined): Words => (value ? [name, value] : []);

const pluginCommand = (...words: Words): string => shellCommand('kubectl', 'inplace', ...words);

const shellCommand = (...words: Words): string => words.map(quoteForShell).join(' ');

const shellSafeWord = /^[\w@%+=:,./-]+$/;

/** Quotes a word if it needs that. Names may come from files, and paths may contain spaces. */
function quoteForShell(word: string): string {
  if (shellSafeWord.test(word)) return word;
  const escaped = word.replaceAll("'", String.raw`'\''`);
  return `'${escaped}'`;
}

/** The client accepts YAML or JSON in place of a path, and advice must not show credentials. */
function hideKubeconfigContent(kubeconfig: string | undefined): string | undefined {
  const isContent = kubeconfig !== undefined && /^\s*\{|\n/.test(kubeconfig);
  return isContent ? 'FILE' : kubeconfig;
}
