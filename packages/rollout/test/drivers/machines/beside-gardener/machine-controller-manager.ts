import type { Machine, MachineSet, Node } from '@gardener-inplace/api';
import { isSameTemplate } from '../../../../src/drivers/machines/template.js';
import { label, nameOf, ownerOf, prefix, type Stage, type Steps } from './stage.js';

const candidate = `${prefix}/candidate-for-update`;
const selected = `${prefix}/selected-for-update`;
const result = `${prefix}/update-result`;
const hashLabel = 'machine-template-hash';

/**
 * One sync of machine-controller-manager's deployment controller, then one of its set controller,
 * which makes and deletes machines.
 *
 * @source machine-controller-manager v0.63.1, pkg/controller/deployment_inplace.go and
 *   machineset.go
 */
export function* machineControllerManager(stage: Stage): Steps {
  yield* syncDeployment(stage);
  yield* syncSets(stage);
}

function* syncDeployment(stage: Stage): Steps {
  const deployment = stage.deployment();
  const isNew = ({ spec }: MachineSet): boolean =>
    isSameTemplate(spec.template!, deployment.spec.template);
  if (!stage.sets().some(isNew)) {
    createSet(stage);
    yield 'the new set is made';
  }
  const to = (): MachineSet => stage.sets().find(isNew)!;
  const old = (): readonly MachineSet[] => stage.sets().filter((set) => !isNew(set));
  const size = (set: MachineSet, replicas: number): void =>
    stage.patch('machinesets', nameOf(set), { spec: { replicas } });
  const isDone = (node: Node, reason: string | undefined): boolean =>
    reason === 'UpdateSuccessful' && label(node, result) === 'successful';

  for (const set of old().filter(
    (each) => label(each, `${prefix}/scale-up-disabled`) === undefined,
  )) {
    stage.patch('machinesets', nameOf(set), {
      metadata: { labels: { [`${prefix}/scale-up-disabled`]: 'true' } },
    });
    yield `${nameOf(set)} grows no more`;
  }
  for (const node of old()
    .flatMap((set) => nodesIn(stage, set))
    .filter((each) => label(each, candidate) === undefined)) {
    stage.patch('nodes', nameOf(node), { metadata: { labels: { [candidate]: 'true' } } });
    yield `${nameOf(node)} is a candidate`;
  }
  const moved = machinesIn(stage, to()).filter((machine) => label(machine, result) !== undefined);
  const surplus = machinesIn(stage, to()).length - to().spec.replicas!;
  if (surplus > 0 && moved.length > 0) {
    size(to(), to().spec.replicas! + Math.min(moved.length, surplus));
    yield 'the new set follows its machines';
  }
  for (const machine of moved) {
    stage.patch('machines', nameOf(machine), { metadata: { labels: { [result]: null } } });
    yield `${nameOf(machine)} has arrived`;
  }
  for (const node of nodesIn(stage, to()).filter((each) =>
    isDone(each, stage.conditionOf(nameOf(each))?.reason),
  )) {
    const labels = { [candidate]: null, [selected]: null, [result]: null };
    stage.patch('nodes', nameOf(node), { metadata: { labels }, spec: { unschedulable: false } });
    yield `${nameOf(node)} is given back`;
  }
  for (const set of old().filter((each) => machinesIn(stage, each).length < each.spec.replicas!)) {
    size(set, machinesIn(stage, set).length);
    yield `${nameOf(set)} shrinks`;
  }
  const wanted = deployment.spec.replicas!;
  const sum = (): number => old().reduce((total, { spec }) => total + spec.replicas!, 0);
  if (to().spec.replicas !== wanted && sum() + to().spec.replicas! < wanted) {
    size(to(), wanted - sum());
    return yield 'the new set grows by what is missing';
  }
  let arrived = 0;
  for (const set of old()) {
    const leaving = machinesIn(stage, set).filter((machine) => {
      const node = nodeOf(stage, machine);
      const copied = (machine.status as { conditions?: readonly { reason?: string }[] })
        .conditions?.[0]?.reason;
      return (
        node !== undefined &&
        isDone(node, copied) &&
        machine.status?.currentStatus?.phase !== 'InPlaceUpdating'
      );
    });
    for (const machine of leaving) {
      stage.patch('machines', nameOf(machine), movedTo(to()));
      yield `${nameOf(machine)} is moved`;
      stage.patch('nodes', label(machine, 'node')!, { spec: { unschedulable: false } });
      yield `${label(machine, 'node')} is uncordoned`;
    }
    if (leaving.length === 0) continue;
    arrived += leaving.length;
    size(set, set.spec.replicas! - leaving.length);
    yield `${nameOf(set)} shrinks by ${leaving.length}`;
  }
  if (arrived > 0) {
    size(to(), to().spec.replicas! + arrived);
    return yield `the new set grows by ${arrived}`;
  }
  if (deployment.spec.strategy?.inPlaceUpdate?.orchestrationType === 'Manual' || sum() === 0) {
    return;
  }
  const taken = old()
    .flatMap((set) => nodesIn(stage, set))
    .filter((node) => label(node, selected) !== undefined);
  const running = stage
    .machines()
    .filter(({ status }) => status?.currentStatus?.phase === 'Running').length;
  // One node may be unavailable.
  if (taken.length > 0 || running < wanted) return;
  const [next] = old().flatMap((set) => nodesIn(stage, set));
  stage.patch('nodes', nameOf(next!), { metadata: { labels: { [selected]: 'true' } } });
  yield `${nameOf(next!)} is selected`;
}

function* syncSets(stage: Stage): Steps {
  for (const set of stage.sets()) {
    const own = machinesIn(stage, set);
    const missing = set.spec.replicas! - own.length;
    if (missing > 0 && label(set, `${prefix}/scale-up-disabled`) === undefined) {
      stage.world.perform(
        {
          store: 'control',
          verb: 'create',
          resource: { plural: 'machines' } as never,
          object: { name: `extra-${stage.now()}` },
          body: {
            metadata: { name: `extra-${stage.now()}`, ...movedTo(set).metadata },
            spec: { class: { name: 'extra' } },
          },
        },
        stage.now(),
      );
      yield `${nameOf(set)} makes a machine`;
    }
    const victim = own.find((machine) => label(machine, result) === undefined);
    if (missing < 0 && victim !== undefined) {
      stage.world.perform(
        {
          store: 'control',
          verb: 'delete',
          resource: { plural: 'machines' } as never,
          object: { name: nameOf(victim) },
          uid: victim.metadata!.uid!,
        },
        stage.now(),
      );
      yield `${nameOf(set)} deletes ${nameOf(victim)}`;
    }
  }
}

const machinesIn = (stage: Stage, set: MachineSet): readonly Machine[] =>
  stage.machines().filter((machine) => ownerOf(machine) === set.metadata?.uid);

const nodeOf = (stage: Stage, machine: Machine): Node | undefined =>
  stage.nodes().find((node) => nameOf(node) === label(machine, 'node'));

const nodesIn = (stage: Stage, set: MachineSet): readonly Node[] =>
  machinesIn(stage, set).flatMap((machine) => nodeOf(stage, machine) ?? []);

const movedTo = (set: MachineSet) => ({
  metadata: {
    labels: { [hashLabel]: label(set, hashLabel), [result]: 'successful' },
    ownerReferences: [
      {
        apiVersion: 'machine.sapcloud.io/v1alpha1',
        kind: 'MachineSet',
        name: nameOf(set),
        uid: set.metadata?.uid,
        controller: true,
      },
    ],
  },
  spec: { class: { name: set.spec.template?.spec.class.name } },
});

function createSet(stage: Stage): void {
  const { metadata, spec } = stage.deployment();
  const hash = `${stage.sets().length}7141712`;
  const name = `${metadata?.name}-${hash.slice(0, 5)}`;
  const labels = { ...spec.template.metadata?.labels, [hashLabel]: hash };
  const body = {
    apiVersion: 'machine.sapcloud.io/v1alpha1',
    kind: 'MachineSet',
    metadata: {
      name,
      namespace: 'shoot',
      labels,
      ownerReferences: [
        {
          apiVersion: 'machine.sapcloud.io/v1alpha1',
          kind: 'MachineDeployment',
          name: metadata?.name,
          uid: metadata?.uid,
          controller: true,
        },
      ],
    },
    spec: {
      replicas: 0,
      selector: { matchLabels: labels },
      template: { ...spec.template, metadata: { labels } },
    },
  };
  stage.world.perform(
    {
      store: 'control',
      verb: 'create',
      resource: { plural: 'machinesets' } as never,
      object: { name },
      body,
    },
    stage.now(),
  );
}
