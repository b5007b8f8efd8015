import { inPlaceSpecOf, type Node, marks, type OperatingSystemConfig } from '@gardener-inplace/api';
import { detectOsVersion, isSameOsVersion, secretChecksum } from '@gardener-inplace/worker-pool';
import { withContainerdDropIn } from '../containerd/settings.js';
import { type Facts, needsPlan } from '../decide/next.js';
import type { Journal } from '../journal/journal.js';
import { readApplied, usable } from '../journal/last-applied.js';
import { planChange } from '../plan/plan-change.js';
import type { Plan, PlanProblem } from '../plan/plan.js';
import { type BadConfig, isBadConfig, readConfig } from '../plan/read-config.js';
import type { Ports } from '../ports.js';
import type { Settings } from '../settings.js';

/** What the world looks like now. */
export interface Observation extends Facts {
  readonly secretName: string | undefined;
  readonly text: Uint8Array | undefined;
  readonly config: OperatingSystemConfig | BadConfig | undefined;
}

export async function observe(journal: Journal, ports: Ports, settings: Settings): Promise<Observation> {
  const node = await ports.api.getNode();
  const secretName = secretNameOf(node) ?? settings.secretName;
  const secret = secretName === undefined ? undefined : await ports.api.getSecret(secretName);
  const data = secret?.data?.['osc.yaml'];
  const text = data === undefined ? undefined : Buffer.from(data, 'base64');
  // An absent checksum would equal the absent annotation of a node that never applied anything.
  const checksum =
    text === undefined ? undefined : (secret?.metadata?.annotations?.[marks.secretChecksum] ?? secretChecksum(text.toString('utf8')));
  const config = text === undefined ? undefined : await readConfig(text);
  const change = config !== undefined && needsPlan(journal, checksum) ? await changeTo(config, journal, ports, settings) : undefined;
  const section = config === undefined || isBadConfig(config) ? undefined : inPlaceSpecOf(config).value;
  const isOtherOs = section !== undefined && !isRunning(section.operatingSystemVersion, await ports.host.osRelease());
  return { journal, checksum, node, isInPlace: section !== undefined, isOtherOs, plan: undefined, secretName, text, config, ...change };
}

function isRunning(wanted: string, osRelease: string | undefined): boolean {
  if (!wanted) return true;
  const running = detectOsVersion(osRelease);
  if (!running.ok) return false;
  const same = isSameOsVersion(running.value, wanted);
  return same.ok && same.value;
}

const secretNameOf = (node: Node | undefined): string | undefined => node?.metadata?.labels?.[marks.nodeAgentSecretName];

export { isBadConfig };

/** The plan, and the text for the run if the agent adds something to the config. */
async function changeTo(
  config: OperatingSystemConfig | BadConfig,
  { leftovers }: Journal,
  ports: Ports,
  settings: Settings,
): Promise<{ readonly plan: Plan | PlanProblem; readonly text?: Uint8Array }> {
  if (isBadConfig(config)) return { plan: config };
  const applied = await readApplied(ports.files);
  const desired = withContainerdDropIn(config, usable(applied), ports.host.searchPath?.());
  const plan = await planFor(applied, desired, leftovers, ports, settings);
  return desired === config ? { plan } : { plan, text: Buffer.from(JSON.stringify(desired)) };
}

export async function planFor(
  applied: OperatingSystemConfig | BadConfig | undefined,
  desired: OperatingSystemConfig,
  leftovers: Plan | undefined,
  { host }: Ports,
  { ownUnit, unmanagedUnits, unmanagedFiles }: Settings,
): Promise<Plan | PlanProblem> {
  if (applied !== undefined && isBadConfig(applied)) return { ...applied, detail: `last applied config: ${applied.detail}` };
  const { parse } = await import('yaml');
  return planChange(applied, desired, {
    osRelease: await host.osRelease(),
    hostName: await host.hostname(),
    ownUnit,
    unmanagedUnits,
    unmanagedFiles,
    parse: (text) => parse(text),
    leftovers,
  });
}
