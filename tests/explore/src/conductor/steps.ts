import type { Subject } from '../subject.js';
import { createDecider, type Decide, leaseOf, type Memory } from './decide.js';
import { periodSteps, nodeSteps, userSteps, windowSteps } from './environment.js';
import {
  healthOf,
  judgeDecision,
  judgeEvidence,
  judgeSelection,
  judgeUnwritable,
  noteRecord,
  roleOf,
} from './invariants.js';
import {
  annotated,
  changeNode,
  type ConductorConfiguration,
  currentVersion,
  type Disturbance,
  dropRefused,
  hasPeriods,
  type ModelConductor,
  nodeName,
  type Request,
  type Step,
  touch,
  withOrphan,
  type World,
} from './world.js';

/** Everything that can happen next. */
export function createSteps(
  subject: Subject,
  configuration: ConductorConfiguration,
): (world: World) => readonly Step[] {
  const decide = createDecider(subject, configuration);
  return (world) => {
    const may = (disturbance: Disturbance): boolean =>
      world.faults > 0 &&
      configuration.disturbances.includes(disturbance) &&
      !(disturbance === 'pod crash' && world.isAccepted);
    return [
      ...conductorSteps(world, decide, may('gap'), configuration),
      ...nodeSteps(world, may, configuration),
      ...(hasPeriods(configuration)
        ? [...userSteps(world, subject), ...periodSteps(world)]
        : windowSteps(world)),
    ].flatMap((step) => {
      if (step.disturbance === undefined) return [step];
      return may(step.disturbance)
        ? [{ ...step, next: { ...step.next, faults: world.faults - 1 } }]
        : [];
    });
  };
}

const withConductor = (world: World, index: number, conductor: ModelConductor): World => ({
  ...world,
  conductors: world.conductors.with(index, conductor),
});

/**
 * Each decision may name any nodes as unwritable. That covers all that a conductor could remember,
 * forget or disagree about.
 */
const subsetsOf = ([first, ...others]: readonly string[]): readonly (readonly string[])[] =>
  first === undefined ? [[]] : subsetsOf(others).flatMap((subset) => [subset, [first, ...subset]]);

function* conductorSteps(
  world: World,
  decide: Decide,
  mayHaveGap: boolean,
  configuration: ConductorConfiguration,
): Iterable<Step> {
  for (const [index, { read, requests }] of world.conductors.entries()) {
    const who = `conductor ${index + 1}`;
    const becoming = (conductor: ModelConductor): World => withConductor(world, index, conductor);
    const [request, ...rest] = requests;
    if (request !== undefined) {
      yield arrive(becoming({ requests: rest }), request, who, configuration);
      const next = withOrphan(becoming({ requests: [] }), request);
      yield {
        words: `${who} is killed while writing to ${request.object}, and restarts`,
        next,
        disturbance: 'crash',
      };
      // A refused request is one that never arrives.
      if (configuration.unwritable && request.object !== 'lease') {
        yield {
          words: `${who} gets an error for its write to ${request.object}`,
          next,
          isOptional: true,
        };
      }
    } else if (read === undefined && world.conductors.length > 1) {
      yield {
        words: `${who} reads the Lease`,
        next: becoming({ requests: [], read: leaseOf(world) }),
      };
    } else {
      for (const unwritable of configuration.unwritable
        ? subsetsOf(world.nodes.map((_, at) => nodeName(at)))
        : [[]]) {
        const isOptional = unwritable.length > 0;
        const naming = isOptional ? `, with ${unwritable.join(', ')} as unwritable` : '';
        const decides = (isAfterGap: boolean) =>
          decision(world, index, decide, { isAfterGap, unwritable }, configuration);
        yield {
          words: `${who} reads the nodes and decides${naming}`,
          ...decides(false),
          isOptional,
        };
        if (mayHaveGap) {
          yield {
            words: `${who} decides after an outage${naming}`,
            ...decides(true),
            disturbance: 'gap',
          };
        }
      }
    }
  }
  for (const [index, request] of world.orphans.entries()) {
    const next = { ...world, orphans: world.orphans.toSpliced(index, 1) };
    yield arrive(next, request, 'a late request', configuration);
    yield { words: `a late request to ${request.object} is lost`, next };
  }
}

function decision(
  world: World,
  index: number,
  decide: Decide,
  memory: Memory,
  configuration: ConductorConfiguration,
): Omit<Step, 'words'> {
  // A single conductor reads the Lease and the nodes in one step, which halves the states.
  const read = world.conductors[index]!.read ?? leaseOf(world);
  const decided = decide(world, read, memory);
  const noted = (request: Request): Request => {
    if (request.object === 'lease') return { ...request, saw: world.nodes.map(healthOf) };
    return request.selects === true
      ? { ...request, role: roleOf(world, request.object, configuration) }
      : request;
  };
  const requests = hasPeriods(configuration) ? decided.requests.map(noted) : decided.requests;
  const next = dropRefused(withConductor(world, index, { requests }));
  const isCurrent = read.version === currentVersion('lease');
  // On an outdated Lease, only what the server will still accept has an effect.
  const effective = isCurrent
    ? decided
    : { requests: next.conductors[index]!.requests, isDone: false, away: [] };
  const problem =
    judgeDecision(world, decided, configuration) ??
    judgeEvidence(world, effective, memory.isAfterGap, configuration) ??
    judgeUnwritable(
      world,
      { ...decided, isDone: effective.isDone },
      memory.unwritable,
      configuration,
    );
  return {
    next,
    problem,
    isFinal: effective.isDone && memory.unwritable.length === 0 && requests.length === 0,
  };
}

function arrive(
  world: World,
  request: Request,
  who: string,
  configuration: ConductorConfiguration,
): Step {
  const { object, annotations, selects, cordons, role } = request;
  if (object === 'lease') {
    const next = noteRecord(
      { ...world, lease: annotated(world.lease, annotations) ?? {} },
      request,
    );
    return { words: `${who} writes the Lease`, next: touch(next, 'lease') };
  }
  const index = world.nodes.findIndex((_, at) => nodeName(at) === object);
  const node = world.nodes[index]!;
  const marked = { annotations: annotated(node.annotations, annotations) };
  if (cordons !== undefined) {
    const next = changeNode(world, index, {
      ...marked,
      isCordoned: cordons,
      isCordonedByConductor: cordons,
    });
    const isOwn = cordons
      ? !node.isCordoned
      : node.isCordonedByConductor && node.stage !== 'draining' && node.stage !== 'failed';
    let problem: string | undefined;
    if (!isOwn) problem = 'cordon: it is not for a conductor to change';
    else if (cordons) problem = judgeSelection(next, index, configuration);
    return { words: `${who} ${cordons ? 'cordons' : 'uncordons'} ${object}`, next, problem };
  }
  if (selects === undefined) {
    return { words: `${who} annotates ${object}`, next: changeNode(world, index, marked) };
  }
  if (!selects) {
    return {
      words: `${who} unselects ${object}`,
      next: changeNode(world, index, { isSelected: false }),
    };
  }
  const next = changeNode(world, index, { ...marked, isSelected: true, role, loss: undefined });
  return {
    words: `${who} selects ${object}`,
    next,
    problem: judgeSelection(next, index, configuration),
  };
}
