import type { Run } from '../journal/journal.js';
import { readApplied, usable } from '../journal/last-applied.js';
import { fetchedAndPresent, hasLostUnits, withLost } from '../plan/lost-plan.js';
import { commandUnits, listStartingUnitJobs } from './command-units.js';
import { configureContainerd } from './configure-containerd.js';
import { done, type Step, type StepContext } from './step.js';
import type { StepName } from './step-name.js';
import { writeChanged, writeFiles } from './write-files.js';
import { writeUnits } from './write-units.js';

const wasBooted = ({ writtenOn }: Run): boolean => writtenOn !== undefined;

// An operating system may begin with a fresh /etc, and so may the old one after a rollback: Garden
// Linux resets it with every change of the version. A node whose update failed needs its kubelet,
// too.
const afterBoot = { isNeeded: wasBooted, isDueAfterFailure: true } as const;

/**
 * The plan still names files that were fetched before the boot, for an attempt that takes them
 * back.
 */
const rewriteFiles: Step = {
  ...writeFiles,
  ...afterBoot,
  name: 'rewrite-files',
  carryOut: async (context) => {
    const { config, ports, run } = context;
    const kept = await fetchedAndPresent(config, await ports.host.hostname(), ports.files);
    const [problem] = await writeChanged(context, kept);
    if (problem !== undefined && run().failure === undefined) throw problem;
    return done;
  },
};
const reconfigureContainerd: Step = {
  ...configureContainerd,
  ...afterBoot,
  name: 'reconfigure-containerd',
  isNeeded: (run) => wasBooted(run) && configureContainerd.isNeeded(run),
};
const rewriteUnits: Step = { ...writeUnits, ...afterBoot, name: 'rewrite-units' };
const restartUnits: Step = { ...commandUnits, ...afterBoot, name: 'restart-units' };

export const rewriteSteps: readonly Step[] = [
  reconfigureContainerd,
  rewriteFiles,
  rewriteUnits,
  restartUnits,
];

/**
 * The same steps for a boot that comes before the OS update command. The steps in between need the
 * kubelet's unit.
 */
export const earlyRewriteSteps: readonly Step[] = rewriteSteps.map((step) => ({
  ...step,
  isNeeded: (run) => run.order !== undefined && run.osUpdate === undefined && step.isNeeded(run),
}));

/** What a boot into a fresh /etc makes due again. */
export const rewriting: readonly StepName[] = [
  ...rewriteSteps.map(({ name }) => name),
  'configure-mirrors',
];

/**
 * After a boot during an update, the whole config is written again: always in an OS update,
 * otherwise if /etc was reset.
 */
export async function noteBoot(context: StepContext): Promise<void> {
  const { ports, settings, run, config, record } = context;
  const { plan, order, writtenOn = order?.attempt.bootID, done: before } = run();
  if (order === undefined || writtenOn === undefined) return;
  const bootID = await ports.host.bootID();
  if (bootID === writtenOn) return;
  if (
    !plan.flags.operatingSystem &&
    !(await hasLostUnits(config, usable(await readApplied(ports.files)), ports.files, settings))
  ) {
    return;
  }
  await record({
    plan: await withLost(plan, config, ports, settings),
    writtenOn: bootID,
    commanded: [],
    jobs: await listStartingUnitJobs(context, bootID),
    // A kubelet that stayed up on the last boot may not on this one.
    done: before.filter((name) => !rewriting.includes(name) && name !== 'await-kubelet-after-boot'),
  });
}
