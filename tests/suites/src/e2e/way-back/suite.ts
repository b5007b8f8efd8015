// What the plugin prints for a failing application is pasted into a shell, beside the real
// scheduler and our controller.
import { createUndo } from '@gardener-inplace-tests/cluster';
import type { Story } from '../../checks/check.js';
import { withLocalVolumes } from './local-volumes.js';
import { withUpdatedNodes } from './movable-pods.js';

const cases: readonly { readonly name: string; readonly story: Story }[] = [
  { name: 'local volumes', story: withLocalVolumes },
  { name: '3 updated nodes', story: (context) => withUpdatedNodes(3, context) },
  { name: '300 updated nodes', story: (context) => withUpdatedNodes(300, context) },
];

export const wayBack: Story = async function* (context) {
  for (const { name, story } of cases) {
    const undo = createUndo();
    await context.undo.add(() => undo.run());
    for await (const check of story({ ...context, undo })) {
      yield { ...check, title: `${name}: ${check.title}` };
      if (check.problems.length > 0) return;
    }
    await undo.run();
  }
};
