import { buildAgentBinary } from '@gardener-inplace-tools/agent-binary';
import { type Check, type StoryContext, Unavailable } from '../../checks/check.js';
import { findKubelet } from '../real-node/parts/kubelets.js';
import { installPrograms } from '../real-node/parts/requirements.js';
import { CheckFailed } from '../real-node/stage.js';
import { findDisk } from './disk.js';
import { gardenerMode } from './gardener-mode.js';
import { emulator } from './machine.js';
import { poolMode } from './pool-mode.js';
import { createStage, type Stage } from './stage.js';

/** Debian's package of each program. */
const programs = {
  [emulator]: 'qemu-system-x86',
  'qemu-img': 'qemu-utils',
  mmdebstrap: 'mmdebstrap',
  mke2fs: 'e2fsprogs',
  sfdisk: 'fdisk',
  socat: 'socat',
  ssh: 'openssh-client',
};

const modes: Readonly<Record<string, (stage: Stage, context: StoryContext) => Promise<void>>> = {
  gardener: gardenerMode,
  pool: poolMode,
};

/**
 * The agent on machines with a boot loader and a kernel of their own. Each of its modes gets one,
 * side by side.
 */
export async function* virtualMachines(context: StoryContext): AsyncIterable<Check> {
  const { report } = context;
  if (process.platform !== 'linux' || process.arch !== 'x64' || process.getuid?.() !== 0) {
    throw new Unavailable('it needs root on Linux x64');
  }
  await installPrograms(programs, report);
  const parts = {
    disk: await findDisk(report),
    kubelet: await findKubelet('old', report),
    agent: (await buildAgentBinary()).path,
  };
  const plays = Object.entries(modes).map(async ([mode, play]) => {
    const checks: Check[] = [];
    const tell = (check: Check): void => {
      checks.push({ ...check, title: `${mode}: ${check.title}` });
      report(`${mode} has come to check ${checks.length}`);
    };
    const stage = await createStage(mode, parts, context, tell);
    await play(stage, context).catch(async (error: unknown) => {
      tell(
        error instanceof CheckFailed
          ? { title: error.message, problems: error.problems }
          : { title: 'it runs to its end', problems: [String(error)] },
      );
      await stage.keepLogs();
    });
    await stage.powerOff();
    return checks;
  });
  yield* (await Promise.all(plays)).flat();
}
