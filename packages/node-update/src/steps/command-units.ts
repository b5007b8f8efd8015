import { createHash } from 'node:crypto';
import { isRecord, type File, type Unit } from '@gardener-inplace/api';
import { collectFiles, kubeletConfigPath, mergeUnits } from '@gardener-inplace/worker-pool';
import { containerdPaths, containerdUnit } from '../containerd/settings.js';
import { bootstrapKubelet } from '../credentials/kubelet.js';
import { isBusy } from '../decide/unit-job.js';
import { exists, readText } from '../journal/files.js';
import type { UnitJob } from '../journal/journal.js';
import { kubeletUnit, paths } from '../paths.js';
import { inlineText } from '../plan/gardener-agent.js';
import { touchesKubelet, type Plan, type UnitCommand } from '../plan/plan.js';
import { parseText } from '../plan/read-config.js';
import type { FileSystem } from '../ports.js';
import { done, type Step, type StepContext } from './step.js';
import { runJobs, stateOf } from './unit-jobs.js';

/** Restarts and stops the units of the plan, and waits for them. */
export const commandUnits: Step = {
  name: 'command-units',
  isNeeded: ({ plan }) => plan.units.commands.length > 0 || touchesKubelet(plan),
  carryOut: async (context) => {
    const { id, plan, commanded = [], restores, done: before } = context.run();
    // A restoration restarts its units again once the files that it could not fetch at first have arrived.
    const round = restores === true && before.includes('rewrite-files') ? '/again' : '';
    const definitions = await definitionsOf(context);
    const requests = commandsOf(plan)
      .filter(({ unit }) => !commanded.includes(unit))
      .map((command) => ({ ...command, key: `${definitions.get(command.unit)?.key ?? id}${round}` }));
    await runJobs(context, requests, async (due) => {
      if (due.some(({ unit, command }) => unit === kubeletUnit && command === 'restart')) await prepareKubelet(context);
    });
    return done;
  },
};

/** A change of the kubelet's config counts only after its restart, whether or not the unit names the file. */
const commandsOf = (plan: Plan): readonly UnitCommand[] =>
  touchesKubelet(plan) && !plan.units.commands.some(({ unit }) => unit === kubeletUnit)
    ? [...plan.units.commands, { unit: kubeletUnit, command: 'restart' }]
    : plan.units.commands;

/** A unit with the files that it lists or mentions. A newer config with the same key follows the unit's job instead of repeating it. */
interface Definition {
  readonly unit: Unit;
  readonly files: readonly File[];
  readonly key: string;
}

type ConfigContext = Pick<StepContext, 'config' | 'ports'>;

/** The kubelet has none, because it also reads files that its unit does not name. */
async function definitionsOf({ config, ports }: ConfigContext): Promise<ReadonlyMap<string, Definition>> {
  const allFiles = collectFiles(config, await ports.host.hostname());
  const units = mergeUnits(config).filter(({ name }) => name !== kubeletUnit);
  return new Map(
    units.map((unit) => {
      const text = JSON.stringify(unit);
      const files = allFiles.filter(({ path }) => mentions(unit, path) || (unit.name === containerdUnit && mayConfigureContainerd(path)));
      return [unit.name, { unit, files, key: createHash('sha256').update(text).update(JSON.stringify(files)).digest('hex').slice(0, 16) }];
    }),
  );
}

/** Only a whole path counts: /etc/driver.conf does not mention /etc/driver. */
function mentions({ content, dropIns = [], filePaths = [] }: Unit, path: string): boolean {
  const around = [content, ...dropIns.map((dropIn) => dropIn.content), ...filePaths].join('\n').split(path);
  return around.slice(1).some((after, at) => !/\w$/u.test(around[at] ?? '') && !/^[\w./-]/u.test(after));
}

/** config.toml may import files from anywhere. */
const mayConfigureContainerd = (path: string): boolean => path.endsWith('.toml') || path.startsWith(`${containerdPaths.imports}/`);

/** The jobs of an earlier run that a new run takes over: those whose unit its config defines in the same way. */
export async function unchangedJobs(jobs: readonly UnitJob[], context: ConfigContext): Promise<readonly UnitJob[]> {
  const definitions = await definitionsOf(context);
  return jobs.filter(({ unit, key }) => definitions.get(unit)?.key === key);
}

/** The units that this boot is still starting, exactly as the config defines them. A restart would only cut them off. */
export async function jobsOfBoot(context: StepContext, bootID: string): Promise<readonly UnitJob[]> {
  const { ports, run } = context;
  const { osUpdate, jobs = [] } = run();
  const definitions = await definitionsOf(context);
  const started: UnitJob[] = [];
  for (const [name, definition] of definitions) {
    // Its config.toml may still be that of the new system.
    if (name === containerdUnit) continue;
    // Before the OS update, only a job shows that a unit's files were written.
    const state = osUpdate !== undefined || jobs.some(({ unit }) => unit === name) ? await stateOf(ports.services, name) : undefined;
    if (state !== undefined && isBusy(state) && (await isOnDisk(definition, ports.files)))
      started.push({
        unit: state.unit,
        command: 'restart',
        key: definition.key,
        bootID,
        phase: state.activeState === 'activating' ? 'running' : 'queued',
      });
  }
  return started;
}

async function isOnDisk({ unit, files }: Definition, disk: FileSystem): Promise<boolean> {
  const dropIns = (unit.dropIns ?? []).map(({ name, content }) => ({ name: `${unit.name}.d/${name}`, content }));
  for (const { name, content } of [unit, ...dropIns])
    if (content !== undefined && (await readText(disk, `${paths.units}/${name}`)) !== content) return false;
  for (const { path } of files) if (!(await exists(disk, path))) return false;
  return true;
}

async function prepareKubelet(context: StepContext): Promise<void> {
  // On a new machine, the API server's address and CA may only have arrived with this config.
  await bootstrapKubelet(context);
  if (!(await isCpuStateStale(context))) return;
  // A running kubelet would write its state again.
  await runJobs(context, [{ unit: kubeletUnit, command: 'stop', key: context.run().id }]);
  await context.ports.files.remove(paths.cpuManagerState);
}

/** The kubelet refuses to start with the state of another policy, or with one that gave a now reserved CPU to a pod. */
async function isCpuStateStale({ run, config }: StepContext): Promise<boolean> {
  const { kubelet } = run().plan.flags;
  if (kubelet.cpuManagerPolicy || !kubelet.config) return kubelet.cpuManagerPolicy;
  const settings = await parseText(inlineText(config, (path) => path === kubeletConfigPath));
  return isRecord(settings) && settings['cpuManagerPolicy'] === 'static';
}
