import type { Subject } from '../subject.js';
import { createDecider, type Decide, leaseOf } from './decide.js';
import { daySteps, nodeSteps, personSteps, windowSteps } from './environment.js';
import { healthOf, judgeDecision, judgeEvidence, judgeSelection, noteRecord, roleOf } from './invariants.js';
import {
  annotated,
  changeNode,
  type ConductorConfiguration,
  currentVersion,
  type Disturbance,
  dropRefused,
  hasDays,
  type ModelConductor,
  nodeName,
  type Request,
  type Step,
  touch,
  type World,
} from './world.js';

/** Everything that can happen next. */
export function createSteps(subject: Subject, configuration: ConductorConfiguration): (world: World) => readonly Step[] {
  const decide = createDecider(subject, configuration);
  return (world) => {
    const may = (disturbance: Disturbance): boolean => world.faults > 0 && configuration.disturbances.includes(disturbance);
    return [
      ...conductorSteps(world, decide, may('gap'), configuration),
      ...nodeSteps(world, may, configuration),
      ...(hasDays(configuration) ? [...personSteps(world, subject), ...daySteps(world)] : windowSteps(world)),
    ].flatMap((step) => {
      if (step.disturbance === undefined) return [step];
      return may(step.disturbance) ? [{ ...step, next: { ...step.next, faults: world.faults - 1 } }] : [];
    });
  };
}

const withConductor = (world: World, index: number, conductor: ModelConductor): World => ({
  ...world,
  conductors: world.conductors.with(index, conductor),
});

function* conductorSteps(world: World, decide: Decide, mayHaveGap: boolean, configuration: ConductorConfiguration): Iterable<Step> {
  for (const [index, { read, requests }] of world.conductors.entries()) {
    const who = `conductor ${index + 1}`;
    const becoming = (conductor: ModelConductor): World => withConductor(world, index, conductor);
    const [request, ...rest] = requests;
    if (request !== undefined) {
      yield arrive(becoming({ requests: rest }), request, who, configuration);
      const next = { ...becoming({ requests: [] }), orphans: [...world.orphans, request] };
      yield { words: `${who} is killed while writing to ${request.object}, and restarts`, next, disturbance: 'crash' };
    } else if (read === undefined && world.conductors.length > 1) {
      yield { words: `${who} reads the Lease`, next: becoming({ requests: [], read: leaseOf(world) }) };
    } else {
      yield { words: `${who} reads the nodes and decides`, ...decision(world, index, decide, false, configuration) };
      if (mayHaveGap)
        yield { words: `${who} decides after an outage`, ...decision(world, index, decide, true, configuration), disturbance: 'gap' };
    }
  }
  for (const [index, request] of world.orphans.entries()) {
    const next = { ...world, orphans: world.orphans.toSpliced(index, 1) };
    yield arrive(next, request, 'the request of a killed conductor', configuration);
    yield { words: 'the request of a killed conductor is lost', next };
  }
}

function decision(
  world: World,
  index: number,
  decide: Decide,
  isAfterGap: boolean,
  configuration: ConductorConfiguration,
): Omit<Step, 'words'> {
  // A single conductor reads the Lease and the nodes in one step, which halves the states.
  const read = world.conductors[index]!.read ?? leaseOf(world);
  const decided = decide(world, read, isAfterGap);
  const noted = (request: Request): Request => {
    if (request.object === 'lease') return { ...request, saw: world.nodes.map(healthOf) };
    return request.selects === true ? { ...request, role: roleOf(world, request.object, configuration) } : request;
  };
  const requests = hasDays(configuration) ? decided.requests.map(noted) : decided.requests;
  const next = dropRefused(withConductor(world, index, { requests }));
  const isCurrent = read.version === currentVersion('lease');
  // On an outdated Lease, only what the server will still accept has an effect.
  const effective = isCurrent ? decided : { requests: next.conductors[index]!.requests, isDone: false, away: [] };
  const problem = judgeDecision(world, decided, configuration) ?? judgeEvidence(world, effective, isAfterGap, configuration);
  return { next, problem, isFinal: isCurrent && decided.isDone && requests.length === 0 };
}

function arrive(world: World, request: Request, who: string, configuration: ConductorConfiguration): Step {
  const { object, annotations, selects, role } = request;
  if (object === 'lease') {
    const next = noteRecord({ ...world, lease: annotated(world.lease, annotations) ?? {} }, request);
    return { words: `${who} writes the Lease`, next: touch(next, 'lease') };
  }
  const index = world.nodes.findIndex((_, at) => nodeName(at) === object);
  if (selects === undefined) {
    const next = changeNode(world, index, { annotations: annotated(world.nodes[index]!.annotations, annotations) });
    return { words: `${who} annotates ${object} for the autoscaler`, next };
  }
  if (!selects) return { words: `${who} unselects ${object}`, next: changeNode(world, index, { isSelected: false }) };
  const next = changeNode(world, index, { isSelected: true, role, loss: undefined });
  return { words: `${who} selects ${object}`, next, problem: judgeSelection(next, index, configuration) };
}
