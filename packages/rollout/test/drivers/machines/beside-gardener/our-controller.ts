import { planPool } from '../../../../src/index.js';
import type { Stage, Steps } from './stage.js';

/** One round of our controller, write by write. A refused write ends its decision only. */
export function* ourController(
  stage: Stage,
  isMachineControllerRunning: boolean,
  drained: (node: string) => unknown,
): Steps {
  const snapshot = {
    ...stage.world.snapshot(),
    expected: { checksum: stage.checksum },
    isMachineControllerRunning,
  };
  for (const { kind, subject, writes } of planPool(snapshot, {}, stage.now())) {
    if (kind === 'status') continue;
    for (const write of writes) {
      if (!stage.world.perform(write, stage.now())) break;
      if (kind === 'mark-ready' && write.verb === 'patch' && write.resource.kind === 'Node') {
        drained(subject.replace('Node/', ''));
      }
      if (!write.verb.startsWith('check')) {
        yield `${kind} ${subject}: ${write.verb} ${write.resource.plural}/${write.object.name}`;
      }
    }
  }
}
