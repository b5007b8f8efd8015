import {
  inPlaceSpecOf,
  type OperatingSystemConfig,
  osUpdateOf,
  parseVersion,
  toPlain,
} from '@gardener-inplace/api';
import { isRecord } from '@gardener-inplace/api/internal';
import { checkStructure, type FieldError } from '@gardener-inplace/validation';
import { classify, type NodeFacts } from '../diff/in-place-flags.js';
import { checkNodeConfig, type NodeConfigFindings } from './check-config.js';
import { filesOf, modeHelp } from './file-modes.js';
import { kubeletConfigPath } from './kubelet-files.js';
import { invalid, type NodeConfigProblem } from './shape.js';

/**
 * Checks a node config that a user wrote. Beyond the node agent's own check on arrival, it refuses
 * unknown fields, file modes that were probably meant as octal, and what an agent would
 * apply once but hold back at the next change, such as a missing kubelet config.
 *
 * @param parse Reads the text of the kubelet's configuration. Default `JSON.parse`; pass a YAML
 *   parser where it may be YAML. The first line of its error is reported, so that should not quote
 *   the text.
 * @example
 * reviewNodeConfig({ spec: { unit: [] } }).errors;
 * // [{ field: 'spec.unit', help: 'did you mean units?', … }]
 */
export function reviewNodeConfig(
  config: unknown,
  parse: (text: string) => unknown = parseJson,
): NodeConfigFindings {
  const structure = checkStructure('OperatingSystemConfig', withoutEmptyPurpose(config));
  if (structure.length > 0) return { errors: structure.map(structureProblem), warnings: [] };
  const { errors, warnings: lostOctals } = checkNodeConfig(config);
  const osc = toPlain<OperatingSystemConfig>(config as OperatingSystemConfig);
  return {
    errors: [
      ...errors,
      ...lostOctals.filter((mode) => !errors.some(({ field }) => field === mode.field)),
      ...ignoredParts(osc),
      ...(errors.length === 0 ? laterRefusals(osc, parse) : []),
    ],
    warnings: missingCommand(osc),
  };
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    throw new SyntaxError('not valid JSON');
  }
}

/** gardenlet writes `purpose: ""` into its Secrets, from which users copy their first config. */
const withoutEmptyPurpose = (config: unknown): unknown =>
  isRecord(config) && isRecord(config.spec) && config.spec.purpose === ''
    ? { ...config, spec: { ...config.spec, purpose: null } }
    : config;

function structureProblem({ field, detail: message, params }: FieldError): NodeConfigProblem {
  const at = message.lastIndexOf(': ');
  const detail = at < 0 ? message : message.slice(0, at);
  const hint = at < 0 ? undefined : message.slice(at + 2);
  const fallback = params['problem'] === 'missing' ? 'add the field' : 'correct the value';
  const isMode = field.endsWith('].permissions') && params['problem'] !== 'unknown';
  return { code: 'STRUCTURE', field, detail, help: isMode ? modeHelp : (hint ?? fallback) };
}

/** What an agent would leave out without a word. */
function ignoredParts(config: OperatingSystemConfig): readonly NodeConfigProblem[] {
  const conflicts = [...inPlaceSpecOf(config).conflicts, ...osUpdateOf(config).conflicts];
  const problems = conflicts.map(({ path: [field], detail }) =>
    invalid(field, detail, 'keep only one'),
  );
  if ((config.spec.criConfig?.name ?? 'containerd') !== 'containerd') {
    problems.push(invalid('spec.criConfig.name', 'must be containerd'));
  }
  const firstFieldByFile = new Map<string, string>();
  for (const [field, { path, hostName }] of filesOf(config)) {
    // An OS extension may replace a file of the spec.
    const key = JSON.stringify([field.startsWith('spec'), path, hostName]);
    const first = firstFieldByFile.get(key);
    if (first === undefined) firstFieldByFile.set(key, field);
    else problems.push(invalid(`${field}.path`, `${first} has the same path`, 'keep only one'));
  }
  return problems;
}

/**
 * An agent compares nothing on its first run. These mistakes would show only at the next change,
 * and block every later one.
 */
function laterRefusals(
  config: OperatingSystemConfig,
  parse: NodeFacts['parse'],
): readonly NodeConfigProblem[] {
  const section = inPlaceSpecOf(config).value;
  if (section === undefined) return [];
  const fields = versionFields(config);
  const problems: NodeConfigProblem[] = [];
  if (section.kubelet !== '' && !parseVersion(section.kubelet).ok) {
    problems.push(invalid(fields.kubelet, 'must be a version, such as 1.36.2'));
  }
  const change = classify(config, config, {
    runningOsVersion: section.operatingSystemVersion,
    parse,
  });
  if (change.ok) return problems;
  const { code, detail } = change.error;
  if (code.startsWith('OS_')) {
    return [...problems, invalid(fields.os, 'must be a version, such as 1592.4.0')];
  }
  const [field = 'spec.files'] =
    filesOf({ spec: config.spec }).find(([, { path }]) => path === kubeletConfigPath) ?? [];
  const help =
    "give the kubelet's configuration as an inline file; agents compare it to see whether a change needs a drain";
  const isMissing = code === 'KUBELET_CONFIG_MISSING';
  return [
    ...problems,
    { code, field, detail, help: isMissing ? help : "correct the kubelet's configuration" },
  ];
}

/** Only a warning: a pool may never change its operating system. */
const missingCommand = (config: OperatingSystemConfig): readonly NodeConfigProblem[] =>
  inPlaceSpecOf(config).value?.operatingSystemVersion && !osUpdateOf(config).value?.command
    ? [
        {
          code: 'OS_COMMAND_MISSING',
          field: versionFields(config).os,
          detail: 'there is no update command, so agents will hold back a change of this version',
          help: 'set status.inPlaceUpdates.osUpdate.command',
        },
      ]
    : [];

const versionFields = ({
  spec,
}: OperatingSystemConfig): { readonly os: string; readonly kubelet: string } =>
  spec.inPlaceUpdates
    ? { os: 'spec.inPlaceUpdates.operatingSystemVersion', kubelet: 'spec.inPlaceUpdates.kubelet' }
    : { os: 'spec.osVersion', kubelet: 'spec.kubeletVersion' };
