import { invariants } from './invariants/invariants.js';
import { judge } from './invariants/judge.js';
import type { Configuration } from './model/configuration.js';
import { deploymentsOf, initialState } from './model/initial.js';
import { isAccountedFor, isLostIfDeleted, setAsideDeeds } from './model/losses.js';
import { classes, type Model, withClass, type World } from './model/model.js';
import { machineDeletions } from './model/users.js';
import { decide } from './model/plan.js';
import { nodesWorld } from './nodes/world.js';
import type { Subject } from './subject.js';

/** Nodes with Machines, under `planPool`. */
const machinesWorld: World = {
  start: initialState,
  decide,
  deeds: (model, state, faultsLeft) => (faultsLeft > 0 ? machineDeletions(model, state) : []),
  remedies: setAsideDeeds,
  isLostIfDeleted,
  isAccountedFor,
  invariants,
  judge,
};

export function modelOf(subject: Subject, configuration: Configuration): Model {
  if (configuration.withoutMachines !== undefined) {
    return { subject, configuration, world: nodesWorld, classOf: (target) => target };
  }
  const hashes = new Map(
    deploymentsOf(configuration).flatMap((deployment) =>
      classes.map(
        (name) => [subject.templateHashOf(withClass(deployment, name)), name as string] as const,
      ),
    ),
  );
  return {
    subject,
    configuration,
    world: machinesWorld,
    classOf: (hash) => hashes.get(hash ?? ''),
  };
}
