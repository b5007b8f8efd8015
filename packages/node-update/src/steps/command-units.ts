import { isRecord } from '@gardener-inplace/api/internal';
import { kubeletConfigPath } from '@gardener-inplace/worker-pool/internal';
import { containerdUnit } from '../containerd/settings.js';
import { bootstrapKubelet } from '../credentials/kubelet.js';
import { isBusy } from '../decide/unit-job.js';
import type { UnitJob } from '../journal/journal.js';
import { kubeletUnit, paths } from '../paths.js';
import { inlineText } from '../plan/gardener-agent.js';
import { touchesKubelet, type Plan, type UnitCommand } from '../plan/plan.js';
import { parseText } from '../plan/read-config.js';
import { findNeedlessRestarts, forgetRestartedUnits } from './started-units.js';
import { done, type Step, type StepContext } from './step.js';
import { type ConfigContext, collectUnitDefinitions, isOnDisk } from './unit-definitions.js';
import { runJobs, readUnitState } from './unit-jobs.js';

/** Restarts and stops the units of the plan, and waits for them. */
export const commandUnits: Step = {
  name: 'command-units',
  isNeeded: ({ plan }) => plan.units.commands.length > 0 || touchesKubelet(plan),
  carryOut: async (context) => {
    const { id, plan, commanded = [], restores, done: before } = context.run();
    // A restoration restarts its units again once the files that it could not fetch at first have
    // arrived.
    const round = restores === true && before.includes('rewrite-files') ? '/again' : '';
    const skipped = [...commanded, ...(await findNeedlessRestarts(context))];
    const definitions = await collectUnitDefinitions(context);
    const requests = listUnitCommands(plan)
      .filter(({ unit }) => !skipped.includes(unit))
      .map((command) => ({
        ...command,
        key: `${definitions.get(command.unit)?.key ?? id}${round}`,
      }));
    try {
      await runJobs(context, requests, async (due) => {
        if (due.some(({ unit, command }) => unit === kubeletUnit && command === 'restart')) {
          await prepareKubelet(context);
        }
      });
    } finally {
      await forgetRestartedUnits(context);
    }
    return done;
  },
};

/**
 * A change of the kubelet's config counts only after its restart, whether or not the unit names the
 * file.
 */
const listUnitCommands = (plan: Plan): readonly UnitCommand[] =>
  touchesKubelet(plan) && !plan.units.commands.some(({ unit }) => unit === kubeletUnit)
    ? [...plan.units.commands, { unit: kubeletUnit, command: 'restart' }]
    : plan.units.commands;

/**
 * The jobs of an earlier run that a new run takes over: those whose unit its config defines in the
 * same way.
 */
export async function unchangedJobs(
  jobs: readonly UnitJob[],
  context: ConfigContext,
): Promise<readonly UnitJob[]> {
  const definitions = await collectUnitDefinitions(context);
  return jobs.filter(({ unit, key }) => definitions.get(unit)?.key === key);
}

/**
 * The units that this boot is still starting, exactly as the config defines them. A restart would
 * only cut them off.
 */
export async function listStartingUnitJobs(
  context: StepContext,
  bootID: string,
): Promise<readonly UnitJob[]> {
  const { ports, run } = context;
  const { osUpdate, jobs = [] } = run();
  const definitions = await collectUnitDefinitions(context);
  const started: UnitJob[] = [];
  for (const [name, definition] of definitions) {
    // Its config.toml may still be that of the new system.
    if (name === containerdUnit) continue;
    // Before the OS update, only a job shows that a unit's files were written.
    const state =
      osUpdate !== undefined || jobs.some(({ unit }) => unit === name)
        ? await readUnitState(ports.services, name)
        : undefined;
    if (state !== undefined && isBusy(state) && (await isOnDisk(definition, ports.files))) {
      started.push({
        unit: state.unit,
        command: 'restart',
        key: definition.key,
        bootID,
        phase: state.activeState === 'activating' ? 'running' : 'queued',
      });
    }
  }
  return started;
}

async function prepareKubelet(context: StepContext): Promise<void> {
  // On a new machine, the API server's address and CA may only have arrived with this config.
  await bootstrapKubelet(context);
  if (!(await isCpuStateStale(context))) return;
  // A running kubelet would write its state again.
  await runJobs(context, [{ unit: kubeletUnit, command: 'stop', key: context.run().id }]);
  await context.ports.files.remove(paths.cpuManagerState);
}

/**
 * The kubelet refuses to start with the state of another policy, or with one that gave a now
 * reserved CPU to a pod.
 */
async function isCpuStateStale({ run, config }: StepContext): Promise<boolean> {
  const { kubelet } = run().plan.flags;
  if (kubelet.cpuManagerPolicy || !kubelet.config) return kubelet.cpuManagerPolicy;
  const settings = await parseText(inlineText(config, (path) => path === kubeletConfigPath));
  return isRecord(settings) && settings['cpuManagerPolicy'] === 'static';
}
