import type { Write } from '@gardener-inplace/rollout';
import type { Node } from '@gardener-inplace/api';
import { readyMark, wantedClass } from '../model/agents.js';
import { foreign, hasOwnSoftTaint } from '../model/initial.js';
import { mustLeave, podsOn } from '../store/perform.js';
import { deploymentOfNode, isManual } from '../model/owners.js';
import { begunPlan } from './availability.js';
import { nodeNamed, type NodeFacts, nodesOf } from './facts.js';
import { type Invariant, isOurs } from './invariant.js';

/**
 * 2. No ready mark before the drain finished, no update before the ready mark, one run at a time.
 */
export const order: Invariant = (before, { actor, begins, next }) => {
  const problems: string[] = [];
  if (actor !== 'agent' && before.target !== next.target) {
    for (const { name, isReadyMarked } of nodesOf(next)) {
      if (!isReadyMarked || nodeNamed(before, name)?.isReadyMarked === true) continue;
      if (podsOn(next.target, name).some(mustLeave)) {
        problems.push(`2 order: ${name} is marked ready while pods are on it`);
      }
    }
  }
  if (begins !== undefined) {
    if (nodeNamed(before, begins)?.isReadyMarked !== true) {
      problems.push(`2 order: the update of ${begins} begins without a ready mark`);
    }
    if (podsOn(next.target, begins).some(mustLeave)) {
      problems.push(`2 order: the update of ${begins} begins while pods are on it`);
    }
    if (before.hosts.byNode[begins]?.run !== undefined) {
      problems.push(`2 order: a second run begins on ${begins}`);
    }
  }
  return problems;
};

/**
 * 4. No ready mark for a claim whose target the same view shows to be no longer wanted. Judged
 *    where a plan is begun: once the plan is in
 * hand, the state is the same as if the target had changed just after the decision.
 */
export const wantedTarget: Invariant = (before, step, { classOf }) => {
  const { seen: view } = step;
  if (view === undefined) return [];
  return begunPlan(before, step)
    .flatMap(({ writes }) => writes.filter(setsReadyMark))
    .flatMap(({ object: { name } }) => {
      const claimed = classOf(nodeNamed(view, name)?.target);
      const wanted = wantedClass(view, name);
      return claimed === wanted
        ? []
        : `4 target: ${name} is marked ready for ${claimed} although ${wanted} is wanted`;
    });
};

const setsReadyMark = (write: Write): boolean =>
  write.verb === 'patch' && write.resource.kind === 'Node' && readyMark(write.body as Node);

/**
 * 2. In an automatic pool, only ready nodes have the label that a user sets in a manual one: a
 *    provider's machine controller drains every other candidate that has it.
 */
export const labels: Invariant = (before, { actor, next, seen: view }) => {
  if (actor !== 'orchestrator' || before.target === next.target) return [];
  const isDrained = (node: NodeFacts | undefined): boolean =>
    node?.isCandidate === true &&
    node.isSelected &&
    !node.isReadyMarked &&
    node.result === undefined;
  return nodesOf(next)
    .filter(
      (node) =>
        isDrained(node) &&
        !isDrained(nodeNamed(before, node.name)) &&
        !isManual(deploymentOfNode(view ?? next, node.name)),
    )
    .map(({ name }) => `2 order: a machine controller would drain ${name} as well`);
};

/** 3. Only a cordon that we made is undone by us. */
export const cordonOwnership: Invariant = (before, step) => {
  if (!isOurs(step) || before.target === step.next.target) return [];
  return nodesOf(before)
    .filter(
      ({ name, isCordoned }) =>
        isCordoned &&
        before.hosts.byNode[name]?.isForeignCordon === true &&
        nodeNamed(step.next, name)?.isCordoned === false,
    )
    .map(({ name }) => `3 cordon: ${name} was uncordoned although someone else had cordoned it`);
};

/** 8. What others set stays; one actor per mark. */
export const foreignMarks: Invariant = (before, step) => {
  const problems: string[] = [];
  const { next } = step;
  if (!isOurs(step) || step.write === undefined) return problems;
  for (const content of [...next.target.contents.values(), ...next.control.contents.values()]) {
    const { object, key } = content;
    if (
      before.target.contents.get(key) === content ||
      before.control.contents.get(key) === content
    ) {
      continue;
    }
    const { labels, annotations } = object.metadata;
    if (object.kind === 'Node') {
      const { taints = [] } = (object.spec ?? {}) as { taints?: readonly { key: string }[] };
      const { conditions = [] } = (object.status ?? {}) as {
        conditions?: readonly { type: string }[];
      };
      if (!taints.some((taint) => taint.key === foreign.taint)) {
        problems.push(`8 foreign marks: ${key} lost a taint`);
      }
      if (!conditions.some(({ type }) => type === foreign.condition)) {
        problems.push(`8 foreign marks: ${key} lost a condition`);
      }
      if (labels?.[foreign.label] === undefined) {
        problems.push(`8 foreign marks: ${key} lost a label`);
      }
      const was = nodeNamed(before, object.metadata.name!);
      const is = nodeNamed(next, object.metadata.name!);
      if (hasOwnSoftTaint(object.metadata.uid) && is?.isAvoided !== true) {
        problems.push(`8 foreign marks: ${key} lost its own soft taint`);
      }
      if (was?.result !== 'successful' && is?.result === 'successful') {
        problems.push(`8 actors: the orchestrator wrote a success on ${key}`);
      }
    }
    if (
      (object.kind === 'Node' || object.kind === 'MachineDeployment') &&
      annotations?.[foreign.annotation] === undefined
    ) {
      problems.push(`8 foreign marks: ${key} lost an annotation`);
    }
    if (
      object.kind === 'Machine' &&
      /^m\d/.test(object.metadata.name!) &&
      labels?.[foreign.label] === undefined
    ) {
      problems.push(`8 foreign marks: ${key} lost a label`);
    }
  }
  return problems;
};
