import { parseArgs } from 'node:util';
import { isKubeError } from '@gardener-inplace/kube-runtime';
import { interruption } from '../interruption.js';
import { ClusterProblem } from '../problem.js';
import { createUndo, type Undo } from '../undo.js';
import { createScreen, type Screen } from './screen.js';

const usage = `usage: npm start -- [--manifests DIRECTORY] [--timeline FILE] [--keep]
       gardener-inplace [the same options]

Changes a Shoot and updates its nodes in place, on an in-memory API server. Then it tries a bad image, which is stopped.
  --manifests  directory with cloudprofile.yaml, shoot.yaml, nodes.yaml and workloads.yaml
  --timeline   HTML file for the rollout's timeline (default: ~/.cache/gardener-inplace/timeline.html)
  --keep       keep the machines' files and the logs`;

type Story = (context: {
  readonly options: {
    readonly manifests?: string;
    readonly timeline?: string;
    readonly keep: boolean;
  };
  readonly screen: Screen;
  readonly undo: Undo;
}) => Promise<void>;

/**
 * Runs the story until it ends, fails or is interrupted. Then it undoes what the story started, and
 * exits the process.
 */
export async function runDemo(story: Story): Promise<never> {
  process.exit(await play(story).catch(report));
}

async function play(story: Story): Promise<number> {
  const { values: options } = parseArgs({
    options: {
      manifests: { type: 'string' },
      timeline: { type: 'string' },
      keep: { type: 'boolean', default: false },
      help: { type: 'boolean', short: 'h' },
    },
  });
  if (options.help) {
    console.log(usage);
    return 0;
  }
  const undo = createUndo();
  const playing = story({ options, screen: createScreen(process.stdout), undo }).then(() => 0);
  // After an interruption the story fails as its cluster goes away. The race is over by then, so
  // that is not reported.
  const code = await Promise.race([playing, interruption()]).catch(report);
  await undo.run();
  return code;
}

/** Prints three lines and no stack. Returns the exit code. */
function report(error: unknown): number {
  const { code, facts } =
    error instanceof ClusterProblem ? error : { code: 'QUICKSTART_FAILED', facts: factsOf(error) };
  console.error(`${code}: ${facts.detail}\n  where: ${facts.where}\n  help:  ${facts.help}`);
  return 1;
}

function factsOf(error: unknown): ClusterProblem['facts'] {
  const detail = error instanceof Error ? error.message : 'for an unknown reason';
  return isKubeError(error)
    ? { detail, where: 'the API server', help: 'correct the manifest that the API server refuses' }
    : { detail, where: 'the quickstart', help: 'see npm start -- --help' };
}
