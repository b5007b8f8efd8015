import { isRecord } from '@gardener-inplace/api';
import { kubeletConfigPath } from '@gardener-inplace/worker-pool';
import { bootstrapKubelet } from '../credentials/kubelet.js';
import { kubeletUnit, paths } from '../paths.js';
import { inlineText } from '../plan/gardener-agent.js';
import { touchesKubelet, type Plan, type UnitCommand } from '../plan/plan.js';
import { parseText } from '../plan/read-config.js';
import { done, type Step, type StepContext } from './step.js';

/** Restarts and stops, side by side. Where one fails, only that one is repeated: the others are left in peace. */
export const commandUnits: Step = {
  name: 'command-units',
  isNeeded: ({ plan }) => plan.units.commands.length > 0 || touchesKubelet(plan),
  carryOut: async (context) => {
    const { plan, commanded = [] } = context.run();
    const commands = commandsOf(plan).filter(({ unit }) => !commanded.includes(unit));
    const startsKubelet = commands.some(({ unit, command }) => unit === kubeletUnit && command === 'restart');
    if (startsKubelet) await prepareKubelet(context);
    const results = await Promise.allSettled(commands.map(({ unit, command }) => context.ports.services[command](unit)));
    const failure = results.find((result) => result.status === 'rejected');
    if (failure === undefined) return done;
    const finished = commands.filter((_, at) => results[at]?.status === 'fulfilled').map(({ unit }) => unit);
    await context.record({ commanded: [...commanded, ...finished] });
    throw failure.reason;
  },
};

/** A change of the kubelet's config counts only after its restart, whether or not the unit names the file. */
const commandsOf = (plan: Plan): readonly UnitCommand[] =>
  touchesKubelet(plan) && !plan.units.commands.some(({ unit }) => unit === kubeletUnit)
    ? [...plan.units.commands, { unit: kubeletUnit, command: 'restart' }]
    : plan.units.commands;

async function prepareKubelet(context: StepContext): Promise<void> {
  // On a new machine, the API server's address and CA may only have arrived with this config.
  await bootstrapKubelet(context);
  if (!(await isCpuStateStale(context))) return;
  // A running kubelet would write its state again.
  await context.ports.services.stop(kubeletUnit);
  await context.ports.files.remove(paths.cpuManagerState);
}

/** The kubelet refuses to start with the state of another policy, or with one that gave a now reserved CPU to a pod. */
async function isCpuStateStale({ run, config }: StepContext): Promise<boolean> {
  const { kubelet } = run().plan.flags;
  if (kubelet.cpuManagerPolicy || !kubelet.config) return kubelet.cpuManagerPolicy;
  const settings = await parseText(inlineText(config, (path) => path === kubeletConfigPath));
  return isRecord(settings) && settings['cpuManagerPolicy'] === 'static';
}
