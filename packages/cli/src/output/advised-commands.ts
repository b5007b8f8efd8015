// Every command that a message advises. Each repeats the flags that say which cluster or files are
// meant, so that it can be pasted.
import { marks } from '@gardener-inplace/api';
import type { Hold, SetAside } from '@gardener-inplace/rollout';
import type { Call } from '../command-line/command.js';

type Words = readonly string[];

/** Keeps a line short in a large pool. The next report names the rest. */
const mostNodesInCommand = 10;

/** Names may come from files, and paths may have spaces. */
const quoted = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", String.raw`'\''`)}'`;
const formatCommand = (...words: Words): string => words.map(quoted).join(' ');
const flag = (name: string, value: string | undefined): Words => (value ? [name, value] : []);

/**
 * After ten requests, kubectl sends only five a second. So short commands end several times sooner
 * than one long one.
 */
const namesPerCommand = 10;

function inParts(names: Words): readonly Words[] {
  const length = Math.ceil(names.length / namesPerCommand);
  return Array.from({ length }, (_, index) =>
    names.slice(index * namesPerCommand, (index + 1) * namesPerCommand),
  );
}

function namespaceFlags({ flags }: Pick<Call, 'flags'>, ofPool: string | undefined): Words {
  if (ofPool === undefined) return flags['all-namespaces'] ? ['-A'] : flag('-n', flags.namespace);
  const isOfContext =
    flags.namespace === undefined && !flags['all-namespaces'] && flags.filename === undefined;
  return isOfContext ? [] : flag('-n', ofPool);
}

/**
 * @param namespace of the pool that the advice is about, which is empty if it has none. Default: as
 *   in the call.
 */
export function commandsFor(call: Pick<Call, 'flags'>, namespace?: string) {
  const {
    kubeconfig,
    context,
    'target-kubeconfig': target,
    filename,
    recursive,
    policy,
  } = call.flags;
  const control = [...flag('--kubeconfig', kubeconfig), ...flag('--context', context)];
  const cluster = [
    ...namespaceFlags(call, namespace),
    ...control,
    ...flag('--target-kubeconfig', target),
  ];
  // What came through stdin cannot be read again.
  const files = filename?.some((paths) => paths.split(',').includes('-')) ? undefined : filename;
  const recursiveFlag = recursive ? ['-R'] : [];
  const source =
    files === undefined ? cluster : [...files.flatMap((path) => ['-f', path]), ...recursiveFlag];

  const inCluster = (...words: Words): string =>
    formatCommand('kubectl', 'inplace', ...words, ...cluster);
  const reading = (...words: Words): string =>
    formatCommand(
      'kubectl',
      'inplace',
      ...words,
      ...source,
      ...flag('--policy', policy === '-' ? undefined : policy),
    );
  const kubectl = (...words: Words): string =>
    formatCommand('kubectl', ...words, ...(target ? ['--kubeconfig', target] : control));
  const some = (nodes: Words): Words => nodes.slice(0, mostNodesInCommand);
  return {
    status: (pool?: string) => reading('status', ...(pool === undefined ? [] : [pool])),
    watch: (pool: string) => inCluster('status', pool, '--watch'),
    explain: (name: string) => reading('explain', name),
    drainCheck: (name: string) => reading('drain-check', name),
    features: (version: string) =>
      formatCommand('kubectl', 'inplace', 'features', '--kubelet-version', version, ...source),
    agentRoles: (pool: string) =>
      formatCommand('kubectl', 'inplace', 'manifests', 'agent', '--pools', pool),
    retry: (nodes: Words) => inCluster('retry', ...some(nodes)),
    // The command replaces a hold, so it repeats the one that the node has.
    cancelDrain: (node: string, { until, reason }: Hold = {}) =>
      inCluster(
        'hold',
        node,
        '--cancel-drain',
        ...flag('--until', until),
        ...(reason ? [`--reason=${reason}`] : []),
      ),
    release: (nodes: Words) => inCluster('release', ...some(nodes)),
    releaseFailed: (node: string) => inCluster('release', node, '--failed'),
    pause: (pools: Words) => inCluster('pause', ...pools),
    resume: (pool: string) => inCluster('resume', pool),
    roll: (pool: string) => inCluster('roll', pool),
    select: (node: string, pool?: string) => inCluster('select', node, ...flag('--pool', pool)),
    setAside: (name: string, as: SetAside['as'], pool?: string) =>
      inCluster('set-aside', name, '--because', as, ...flag('--pool', pool)),
    undoSetAside: (name: string, pool?: string) =>
      inCluster('set-aside', name, '--undo', ...flag('--pool', pool)),
    deselect: (nodes: Words) => kubectl('label', 'node', ...some(nodes), `${marks.selected}-`),
    describe: (nodes: Words) => kubectl('describe', 'node', ...some(nodes)),
    pods: (where: string) => kubectl('get', 'pods', '-n', where),
    // The owner changes first. Otherwise a controller could remove the new cordon, or lose one that
    // it sets right after the uncordon.
    cordon: (nodes: Words, owner: string) =>
      inParts(nodes).flatMap((part) => [
        kubectl('annotate', 'node', ...part, `${marks.cordonOwner}=${owner}`, '--overwrite'),
        kubectl('cordon', ...part),
      ]),
    uncordon: (nodes: Words) =>
      inParts(nodes).flatMap((part) => [
        kubectl('annotate', 'node', ...part, `${marks.cordonOwner}-`),
        kubectl('uncordon', ...part),
      ]),
    deletePods: (where: string, pods: Words) =>
      inParts(pods).map((part) =>
        kubectl('delete', 'pod', '-n', where, ...part, '--ignore-not-found', '--wait=false'),
      ),
  };
}

export type Commands = ReturnType<typeof commandsFor>;
