// Checks the agent's config file, and fills in its defaults.
import { hostname } from 'node:os';
import { isRecord } from '@gardener-inplace/api/internal';
import { readDuration } from '@gardener-inplace/api/helpers';
import { type ConfigProblem, readConfigFile } from '@gardener-inplace/kube-runtime';
import { defineConfig } from '@gardener-inplace/kube-runtime/internal';
import { defaultTimeouts, longestTimer } from '@gardener-inplace/node-update/internal';
import { createHostInfo } from '../adapters/host-info.js';
import { createRootedFiles } from '../adapters/rooted-files.js';
import { type AgentConfig, poolModeProblems } from './agent-config.js';
import { type AgentConfigFile, agentConfigSchema, type Section } from './config-schema.js';

/** The result of `readAgentConfig`: the configuration, or what is wrong with it. */
export type ConfigReading =
  | {
      /** Whether the configuration is valid. */
      readonly ok: true;
      /**
       * The configuration with its defaults. docs/reference/configuration.md describes the file.
       */
      readonly config: AgentConfig;
    }
  | {
      readonly ok: false;
      /** The first of `problems`. */
      readonly problem: Required<ConfigProblem>;
      /** Everything that is wrong. An empty path means the whole file. */
      readonly problems: readonly Required<ConfigProblem>[];
    };

const agentConfigFormat = defineConfig<AgentConfigFile>(agentConfigSchema, (file) => [
  ...problemsBeyondSchema(file),
  ...poolModeProblems(file),
]);

/**
 * Checks the agent's configuration, fills in defaults and converts timeouts to milliseconds.
 *
 * @param value the parsed YAML of the file
 * @example
 * const reading = readAgentConfig({ nodeName: 'worker-1', kubeconfig: '/kubeconfig' });
 * if (!reading.ok) console.error(reading.problems);
 */
export function readAgentConfig(value: unknown): ConfigReading {
  const problems = agentConfigFormat.problems(value).map((problem) => ({ path: '', ...problem }));
  const [problem] = problems;
  return problem === undefined
    ? { ok: true, config: withDefaults(value as AgentConfigFile) }
    : { ok: false, problem, problems };
}

/** Reads and checks the config file. Throws a `ConfigError` with all its problems. */
export const readAgentConfigFile = async (path: string): Promise<AgentConfig> =>
  parseAgentConfig(await readConfigFile(path), path);

/** Like `readAgentConfigFile`, for a file that has already been read. */
export async function parseAgentConfig(text: string, path: string): Promise<AgentConfig> {
  const config = withDefaults(agentConfigFormat.parse(text, path));
  if (config.findByHostName !== true) return config;

  // Below another root, the node's host name is not that of this machine.
  const { root, nodeName } = config;
  const hostName = await createHostInfo(createRootedFiles(root), { root, nodeName }).hostname();
  return { ...config, nodeName: hostName.toLowerCase() };
}

/** Checks the named durations of one section of the file. */
function* durationProblems(
  path: string,
  section: unknown,
  names: readonly string[],
): Generator<ConfigProblem> {
  for (const name of names) {
    const value = isRecord(section) ? section[name] : undefined;
    const milliseconds = toMilliseconds(value);
    const isInRange = milliseconds >= 1 && milliseconds <= longestTimer;
    if (value !== undefined && !isInRange) {
      yield {
        path: `${path}.${name}`,
        detail: 'must be a duration from 1ms to 596h',
        help: 'write it like 90s, 1h30m or 2d',
      };
    }
  }
}

/** Checks the rules that the schema cannot express. The values may still have the wrong types. */
function* problemsBeyondSchema({
  kubeconfig,
  server,
  root = '/',
  systemctl,
  timeouts,
  health,
  kubeletHealthURL,
  unmanagedFiles,
}: Section): Generator<ConfigProblem> {
  yield* durationProblems('timeouts', timeouts, Object.keys(defaultTimeouts));
  yield* durationProblems('health', health, ['interval', 'restartAfter']);

  if (typeof kubeletHealthURL === 'string' && !/^http:/iu.test(kubeletHealthURL)) {
    yield {
      path: 'kubeletHealthURL',
      detail: 'must begin with http://',
      help: "use the kubelet's healthzPort, which has no TLS",
    };
  }

  for (const [index, file] of Array.isArray(unmanagedFiles) ? unmanagedFiles.entries() : []) {
    const isPatternOrDirectory =
      typeof file === 'string' && (file.includes('*') || file.endsWith('/'));
    if (isPatternOrDirectory) {
      yield {
        path: `unmanagedFiles[${index}]`,
        detail: 'must name one file',
        help: 'list each file; directories and patterns match nothing',
      };
    }
  }

  if ((kubeconfig === undefined) === (server === undefined)) {
    const detail =
      kubeconfig === undefined
        ? 'neither kubeconfig nor server is set'
        : 'both kubeconfig and server are set';
    yield { path: 'kubeconfig', detail, help: 'set exactly one of them' };
  }

  if (root !== '/' && systemctl === undefined) {
    yield {
      path: 'systemctl',
      detail: 'is required if root is not /',
      help: "name a replacement, so that this machine's services are left alone",
    };
  }
}

/** Converts a number of seconds, or a duration such as `10m`. Returns NaN for anything else. */
function toMilliseconds(value: unknown): number {
  if (typeof value === 'number') return value * 1000;
  if (typeof value !== 'string') return Number.NaN;
  return readDuration(value) ?? Number.NaN;
}

/** Converts a section's durations to milliseconds, and keeps its booleans. */
const convertDurations = (section: Section): object =>
  Object.fromEntries(
    Object.entries(section)
      .filter(([, value]) => value !== undefined)
      .map(([name, value]) => [name, typeof value === 'boolean' ? value : toMilliseconds(value)]),
  );

/** As in systemd, a name without a suffix means a service. A config may use either spelling. */
const listUnitSpellings = (unit: string): readonly string[] =>
  unit.includes('.') ? [unit] : [unit, `${unit}.service`];

const withDefaults = ({
  nodeName,
  root = '/',
  tokens = [],
  timeouts = {},
  health,
  ...file
}: AgentConfigFile): AgentConfig => ({
  ...file,
  ...(nodeName === undefined
    ? { nodeName: hostname().toLowerCase(), findByHostName: true }
    : { nodeName }),
  root,
  tokens,
  timeouts: convertDurations(timeouts),
  ...(file.unmanagedUnits && { unmanagedUnits: file.unmanagedUnits.flatMap(listUnitSpellings) }),
  ...(health && { health: convertDurations(health) }),
});
