import { marks } from '@gardener-inplace/api';
import { readiness, resultPatch } from '@gardener-inplace/node-state/agent';
import { label, nameOf, prefix, type Stage, type Steps } from './stage.js';

/**
 * Gardener's own node agent: it acts on the condition, records nothing, and stays silent where the
 * configuration is applied already.
 *
 * @source gardener-node-agent v1.150.0,
 *   pkg/nodeagent/controller/operatingsystemconfig/reconciler.go
 */
export function* originalAgents(stage: Stage, updated: (node: string) => void): Steps {
  for (const node of stage.nodes()) {
    const name = nameOf(node);
    if (node.metadata?.annotations?.[marks.appliedChecksum] === stage.checksum) continue;
    if (label(node, `${prefix}/update-result`) !== 'successful') {
      if (stage.conditionOf(name)?.reason !== 'ReadyForUpdate') continue;
      updated(name);
      stage.patch('nodes', name, {
        metadata: { labels: { [`${prefix}/update-result`]: 'successful' } },
      });
      yield `the agent of ${name} reports success`;
    }
    stage.patch('nodes', name, {
      metadata: { annotations: { [marks.appliedChecksum]: stage.checksum } },
    });
    yield `the agent of ${name} tells what it applied`;
  }
}

/** Ours: it answers every order, and records for which target it was. */
export function* ourAgents(stage: Stage, updated: (node: string) => void): Steps {
  for (const node of stage.nodes()) {
    const { ready, result, vocabulary, target } = readiness(node);
    if (!ready || result !== undefined) continue;
    const name = nameOf(node);
    updated(name);
    const time = stage.now();
    const attempt = {
      ...(target === undefined ? {} : { target }),
      checksum: stage.checksum,
      bootID: 'b2',
      started: time,
      ended: time,
    };
    stage.patch('nodes', name, resultPatch(node, vocabulary, { result: 'successful', attempt }));
    stage.patch('nodes', name, {
      metadata: { annotations: { [marks.appliedChecksum]: stage.checksum } },
    });
    yield `the agent of ${name} reports success`;
  }
}
