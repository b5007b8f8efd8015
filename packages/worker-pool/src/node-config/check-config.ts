import { type OperatingSystemConfig, toPlain } from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { isAbsent } from '../values.js';
import { findLostOctals, modeHelp } from './file-modes.js';
import {
  type Check,
  fits,
  invalid,
  list,
  needed,
  type NodeConfigProblem,
  optional,
  record,
} from './shape.js';

/** Where the agent keeps its journal. */
const stateDirectory = '/var/lib/gardener-inplace-node-agent';

const text = fits((value) => typeof value === 'string', 'a string');
const truth = fits((value) => typeof value === 'boolean', 'true or false');

const mode = fits(
  (value) => Number.isInteger(value) && Number(value) >= 0 && Number(value) <= 0o7777,
  'a file mode as a number, such as 420',
  modeHelp,
);

/**
 * What systemd takes for a name; without a suffix it means a service. A leading hyphen would be an
 * option.
 */
const isSystemdName = (value: unknown): boolean =>
  typeof value === 'string' &&
  value.length < 256 &&
  /^[A-Za-z0-9:_\\@][A-Za-z0-9:_.\\@-]*$/.test(value);

const unitName = fits(isSystemdName, 'the name of a systemd unit, such as kubelet.service');

const dropInName = fits(isSystemdName, 'a file name, such as 10-limits.conf');

const filePath = fits(
  (value) =>
    typeof value === 'string' &&
    /^\/[^\0]*[^/\0]$/.test(value) &&
    !value.split('/').some((part) => part === '..' || part === '.') &&
    !`${value.replaceAll(/\/+/g, '/')}/`.startsWith(`${stateDirectory}/`),
  `an absolute path of a file outside of ${stateDirectory}`,
);

/** A pattern that repeats a group would run out of stack on a large file. */
function isBase64(data: string): boolean {
  const digits = data.replaceAll(/\s/g, '');
  return digits.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(digits);
}

const encoded = record({
  data: needed(text),
  encoding: optional(fits((encoding) => encoding === '' || encoding === 'b64', 'b64 or empty')),
});

const inline: Check = (value, path) =>
  isRecord(value) &&
  value.encoding === 'b64' &&
  typeof value.data === 'string' &&
  !isBase64(value.data)
    ? [invalid(`${path}.data`, 'must be base64', 'encode the content, or remove "encoding: b64"')]
    : encoded(value, path);

const imageName = fits(
  (value) => typeof value === 'string' && /^[^-\s]\S*$/.test(value),
  'the name of an image',
);

const content: Check = (value, path) => {
  if (!isRecord(value)) return [invalid(path, 'must be an object')];
  const sources = ['inline', 'secretRef', 'imageRef'].filter((name) => !isAbsent(value[name]));
  if (sources.length !== 1) {
    return [
      invalid(
        path,
        'must have exactly one of inline, secretRef and imageRef',
        'give the file one source',
      ),
    ];
  }
  return record({
    inline: optional(inline),
    secretRef: optional(record({ name: needed(text), dataKey: needed(text) })),
    imageRef: optional(record({ image: needed(imageName), filePathInImage: needed(text) })),
  })(value, path);
};

const files = list(
  record({
    path: needed(filePath),
    permissions: optional(mode),
    hostName: optional(text),
    content: needed(content),
  }),
);

const units = list(
  record({
    name: needed(unitName),
    command: optional(
      fits(
        (value) => value === 'start' || value === 'restart' || value === 'stop',
        'start, restart or stop',
      ),
    ),
    enable: optional(truth),
    content: optional(text),
    dropIns: optional(list(record({ name: needed(dropInName), content: needed(text) }))),
    filePaths: optional(list(text)),
  }),
);

const osUpdate = record({ command: needed(text), args: optional(list(text)) });

const time = optional(record({ lastInitiationTime: optional(text) }));
const rotation = optional(record({ certificateAuthorities: time, serviceAccountKey: time }));

const oneOf = (...values: readonly string[]): Check =>
  fits((value) => values.some((one) => one === value), values.join(' or '));

/** It becomes the name of a directory. */
const upstream = fits(
  (value) => typeof value === 'string' && /^[\w[][\w.:[\]-]{0,254}$/.test(value),
  'a registry host with an optional port, such as registry.example.com:5000',
);

const registry = record({
  upstream: needed(upstream),
  server: optional(text),
  readinessProbe: optional(truth),
  hosts: optional(
    list(
      record({
        url: needed(text),
        capabilities: optional(list(text)),
        caCerts: optional(list(text)),
        overridePath: optional(truth),
      }),
    ),
  ),
});

const deepestTable = 32;

const pluginPath = fits(
  (value) =>
    Array.isArray(value) &&
    value.length > 0 &&
    value.length <= deepestTable &&
    value.every((key) => typeof key === 'string'),
  `a list of 1 to ${deepestTable} strings`,
);

function fitsToml(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return (
    depth > 0 &&
    !(Array.isArray(value) && value.includes(null)) &&
    Object.values(value).every((entry) => fitsToml(entry, depth - 1))
  );
}

const pluginValues = fits(
  (value) => isRecord(value) && fitsToml(value, deepestTable),
  `an object that is at most ${deepestTable} levels deep and has no null in a list`,
);

const plugin = record({
  op: optional(oneOf('add', 'remove')),
  path: needed(pluginPath),
  values: optional(pluginValues),
});

const criConfig = record({
  cgroupDriver: optional(oneOf('systemd', 'cgroupfs')),
  containerd: optional(
    record({
      sandboxImage: optional(text),
      plugins: optional(list(plugin)),
      registries: optional(list(registry)),
    }),
  ),
});

const spec = record({
  criConfig: optional(criConfig),
  files: optional(files),
  units: optional(units),
  inPlaceUpdates: optional(
    record({
      operatingSystemVersion: optional(text),
      kubelet: optional(text),
      credentialsRotation: rotation,
    }),
  ),
  osVersion: optional(text),
  kubeletVersion: optional(text),
  credentialsRotation: rotation,
});

const status = record({
  extensionFiles: optional(files),
  extensionUnits: optional(units),
  inPlaceUpdates: optional(
    record({
      osUpdate: optional((value, path) =>
        (Array.isArray(value) ? list(osUpdate) : osUpdate)(value, path),
      ),
    }),
  ),
});

/** What a check of a node config found. */
export interface NodeConfigFindings {
  /** Reasons to refuse the config. */
  readonly errors: readonly NodeConfigProblem[];
  /** What can be applied, but was probably not meant. */
  readonly warnings: readonly NodeConfigProblem[];
}

/**
 * The node agent's check of a config on arrival. It ignores the fields that the agent does not use;
 * for a config that a user wrote, call `reviewNodeConfig`.
 *
 * ```ts
 * checkNodeConfig({ spec: { files: {} } }).errors;
 * // [{ field: 'spec.files', detail: 'must be a list', … }]
 * ```
 * Errors: `CONFIG_INVALID` for a wrong type, a name that systemd refuses, or content that cannot be
 * decoded. Warnings: `FILE_MODE_DECIMAL` for a mode that was probably meant as octal, such as 644,
 * or `FILE_MODE_UNSAFE` if that makes the file world-writable, setuid or setgid.
 */
export function checkNodeConfig(config: unknown): NodeConfigFindings {
  const osc = toPlain<OperatingSystemConfig>(config as OperatingSystemConfig);
  return {
    errors: record({ spec: needed(spec), status: optional(status) })(osc, ''),
    warnings: findLostOctals(osc),
  };
}
