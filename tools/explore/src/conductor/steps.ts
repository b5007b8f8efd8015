import { marks, type ObjectMeta } from '@gardener-inplace/api';
import type { Subject } from '../subject.js';
import {
  changeNode,
  type ConductorConfiguration,
  currentVersion,
  type Disturbance,
  dropRefused,
  type ModelConductor,
  type ModelNode,
  nodeName,
  nodeObject,
  type Request,
  times,
  touch,
  window,
  type World,
} from './world.js';

export interface Step {
  readonly words: string;
  readonly next: World;
  readonly disturbance?: Disturbance | undefined;
  /** The invariant that this step breaks. */
  readonly problem?: string | undefined;
}

type Decide = (world: World, read: NonNullable<ModelConductor['read']>) => readonly Request[];

/** Everything that can happen next. */
export function createSteps(subject: Subject, configuration: ConductorConfiguration): (world: World) => readonly Step[] {
  const decide = createDecider(subject, configuration);
  return (world) => {
    const may = (disturbance: Disturbance): boolean => world.faults > 0 && configuration.disturbances.includes(disturbance);
    return [...conductorSteps(world, decide, configuration), ...nodeSteps(world, may), ...windowSteps(world)].flatMap((step) => {
      if (step.disturbance === undefined) return [step];
      return may(step.disturbance) ? [{ ...step, next: { ...step.next, faults: world.faults - 1 } }] : [];
    });
  };
}

function createDecider({ planConductor }: Subject, { maxUnavailable, canary }: ConductorConfiguration): Decide {
  const decide: Decide = (world, { annotations, version }) => {
    const lease = annotations === null ? undefined : { metadata: { resourceVersion: version, annotations } };
    const snapshot = { pool: 'pool', lease, nodes: world.nodes.map(nodeObject), pods: [], budgets: [] };
    return planConductor(snapshot, { maxUnavailable, canary, window }, times[world.window]).writes.map((write) => {
      const { metadata } = write.body as { readonly metadata: ObjectMeta };
      if (write.resource.kind === 'Node')
        return { object: write.object.name, version: metadata.resourceVersion, selects: metadata.labels?.[marks.selected] !== null };
      // A creation succeeds only if the Lease is still missing, as it was when it was read.
      return { object: 'lease', version: write.verb === 'create' ? version : metadata.resourceVersion, annotations: metadata.annotations };
    });
  };
  const known = new Map<string, readonly Request[]>();
  return (world, read) => {
    const key = JSON.stringify([world.nodes, world.window, read]);
    const requests = known.get(key) ?? decide(world, read);
    known.set(key, requests);
    return requests;
  };
}

function* conductorSteps(world: World, decide: Decide, configuration: ConductorConfiguration): Iterable<Step> {
  for (const [index, { read, requests }] of world.conductors.entries()) {
    const who = `conductor ${index + 1}`;
    const becoming = (conductor: ModelConductor): World => ({ ...world, conductors: world.conductors.with(index, conductor) });
    const [request, ...rest] = requests;
    if (request !== undefined) {
      yield arrive(becoming({ requests: rest }), request, who, configuration);
      const next = { ...becoming({ requests: [] }), orphans: [...world.orphans, request] };
      yield { words: `${who} is killed while writing to ${request.object}, and restarts`, next, disturbance: 'crash' };
    } else if (read === undefined) {
      const next = becoming({ requests: [], read: { annotations: world.lease, version: currentVersion('lease') } });
      yield { words: `${who} reads the Lease`, next };
    } else {
      const decided = decide(world, read);
      const problem = judgeDecision(world, decided, configuration);
      yield { words: `${who} reads the nodes and decides`, next: dropRefused(becoming({ requests: decided })), problem };
    }
  }
  for (const [index, request] of world.orphans.entries()) {
    const next = { ...world, orphans: world.orphans.toSpliced(index, 1) };
    yield arrive(next, request, 'the request of a killed conductor', configuration);
    yield { words: 'the request of a killed conductor is lost', next };
  }
}

function arrive(world: World, request: Request, who: string, configuration: ConductorConfiguration): Step {
  const { object, annotations = {}, selects = false } = request;
  if (object === 'lease') return { words: `${who} writes the Lease`, next: touch({ ...world, lease: annotations }, 'lease') };
  const index = world.nodes.findIndex((_, at) => nodeName(at) === object);
  const next = changeNode(world, index, { isSelected: selects });
  if (!selects) return { words: `${who} unselects ${object}`, next };
  return { words: `${who} selects ${object}`, next, problem: judgeSelection(next, index, configuration) };
}

const isInUpdate = ({ stage, isSelected }: ModelNode): boolean => isSelected || (stage !== 'candidate' && stage !== 'done');

/** A window that closes, or a cordon on another node, cannot stop a request that is on its way. They count when it is decided. */
function judgeDecision(world: World, requests: readonly Request[], { maxUnavailable }: ConductorConfiguration): string | undefined {
  const selected = requests.filter(({ selects }) => selects).length;
  if (selected === 0) return undefined;
  if (world.window === 'closed') return 'window: a node is chosen while the window is closed';
  const away = world.nodes.filter((node) => isInUpdate(node) || node.isCordoned).length;
  return away + selected > maxUnavailable ? `limit: ${selected} chosen with ${away} already away` : undefined;
}

function judgeSelection({ nodes }: World, index: number, { maxUnavailable, canary }: ConductorConfiguration): string | undefined {
  const updating = nodes.filter(isInUpdate).length;
  if (nodes[index]?.isHeld) return 'consent: a held node is selected';
  if (nodes[index]?.stage !== 'candidate') return 'consent: a node is selected that is not waiting for an update';
  if (updating > maxUnavailable) return `limit: ${updating} nodes are being updated`;
  const proven = nodes.filter(({ stage, successes }) => successes > (stage === 'returning' ? 1 : 0)).length;
  return proven < canary && updating + proven > canary ? 'canary: another node starts before the canaries are back' : undefined;
}

type NodeEvent = readonly [words: string, when: (node: ModelNode) => boolean, change: Partial<ModelNode>, disturbance?: Disturbance];

const nodeEvents: readonly NodeEvent[] = [
  ['is drained', ({ stage, isSelected }) => stage === 'candidate' && isSelected, { stage: 'draining' }],
  ['is updated', ({ stage }) => stage === 'draining' || stage === 'failed', { stage: 'returning', isSelected: false, isCordoned: false }],
  ['takes pods again', ({ stage }) => stage === 'returning', { stage: 'done' }],
  ['is released', ({ isHeld }) => isHeld, { isHeld: false }],
  ['is uncordoned', ({ isCordoned }) => isCordoned, { isCordoned: false }],
  ['is held', ({ stage, isHeld }) => stage === 'candidate' && !isHeld, { isHeld: true }, 'hold'],
  ['is cordoned', ({ isCordoned }) => !isCordoned, { isCordoned: true }, 'cordon'],
  ['loses its label', ({ isSelected }) => isSelected, { isSelected: false }, 'unlabel'],
  ['fails', ({ stage }) => stage === 'draining', { stage: 'failed' }, 'failure'],
  ['reports its status', ({ stage }) => stage === 'candidate', {}, 'heartbeat'],
  ['stops being a candidate', ({ stage }) => stage === 'candidate', { stage: 'done' }, 'revert'],
  ['becomes a candidate again', ({ stage }) => stage === 'done', { stage: 'candidate' }, 'change'],
];

function* nodeSteps(world: World, may: (disturbance: Disturbance) => boolean): Iterable<Step> {
  for (const [index, node] of world.nodes.entries()) {
    for (const [words, when, change, disturbance] of nodeEvents) {
      if (!when(node) || (disturbance !== undefined && !may(disturbance))) continue;
      const successes = node.successes + (change.stage === 'returning' ? 1 : 0);
      yield { words: `${nodeName(index)} ${words}`, next: changeNode(world, index, { ...change, successes }), disturbance };
    }
  }
}

function* windowSteps(world: World): Iterable<Step> {
  if (world.window === 'open') yield { words: 'the window closes', next: { ...world, window: 'closed' }, disturbance: 'window' };
  if (world.window === 'closed') yield { words: 'the window opens', next: { ...world, window: 'reopened' } };
}
