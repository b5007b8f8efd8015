// `kubectl inplace config-secret` turns an OperatingSystemConfig into the Secret that the node
// agent reads, or prints all that is wrong with the config. It never contacts a cluster.
import { marks, type OperatingSystemConfig, type Secret } from '@gardener-inplace/api';
import { nodeAgentSecretOf, type NodeConfigProblem } from '@gardener-inplace/worker-pool';
import type { Call } from '../command-line/command.js';
import { refuseRepeatedJsonKeys } from '../files/documents.js';
import type { FileObject } from '../files/file-object.js';
import { parseAllObjects, readTexts, requireSingleObject } from '../files/read-objects.js';
import { formatYamlDocument, formatJson } from '../output/data.js';
import { isPoolName } from '../pools/pool-name.js';
import { Problem, writeProblems } from '../problem/problem.js';
import { stringAt } from '../validation/identity.js';
import { printConfigWarnings, reviewConfigFile } from '../validation/node-config.js';

/** The API server's limit for the data of a Secret. */
const maxDataBytes = 1024 * 1024;
/** The API server's limit for annotations, where `kubectl apply` keeps a copy of the object. */
const maxAnnotationBytes = 256 * 1024;
/** Room for the checksum and for the keys of the annotations. */
const annotationOverheadBytes = 1024;

const poolNameHelp = 'use at most 63 lowercase letters, digits and hyphens';

export async function execute(call: Call): Promise<number> {
  const format = requireFormat(call);
  const { pool } = call.flags;
  if (pool !== undefined && !isPoolName(pool)) {
    throw usageProblem(`${JSON.stringify(pool)} is not the name of a pool`, poolNameHelp);
  }
  const file = await readNodeConfig(call);

  const { errors, warnings } = reviewConfigFile(file);
  printConfigWarnings(call, file, warnings);
  if (errors.length > 0) {
    const problems = errors.map((error) => problemAt(file, error));
    writeProblems(call.stderr, problems);
    return 1;
  }

  const secret = buildSecret(call, file, pool ?? readPoolLabel(file));
  checkSize(call, file, secret);
  call.stdout.write(format === 'json' ? formatJson(secret) : formatYamlDocument(secret));
  return 0;
}

function requireFormat({ flags: { output = 'yaml' } }: Call): 'yaml' | 'json' {
  if (output === 'yaml' || output === 'json') return output;
  throw usageProblem(
    `a Secret cannot be printed as ${JSON.stringify(output)}`,
    'use -o yaml or -o json',
  );
}

/** Reads the one config. It may leave out `apiVersion` and `kind`, as it may for the agent. */
async function readNodeConfig(call: Call): Promise<FileObject> {
  const [path, ...others] = [...(call.flags.filename ?? []), ...call.positionals];
  if (path === undefined) {
    throw usageProblem('no file specified', 'pass -f FILE, or -f - for stdin');
  }
  if (others.length > 0) {
    throw usageProblem('a Secret holds only one config', 'run the command once for each file');
  }

  const texts = await readTexts(call, path);
  const file = requireSingleObject(parseAllObjects(texts, path));
  texts.forEach(refuseRepeatedJsonKeys);

  const kind = stringAt(file.value, 'kind');
  if (kind === '' || kind === 'OperatingSystemConfig') return file;
  throw new Problem('WRONG_KIND', {
    where: file.where('kind'),
    detail: `the kind is ${JSON.stringify(kind)}, not OperatingSystemConfig`,
    help: 'pass an OperatingSystemConfig',
  });
}

/** Returns the pool that the config names in its label, if it has one. */
function readPoolLabel(file: FileObject): string | undefined {
  const pool = stringAt(file.value, 'metadata', 'labels', marks.pool);
  if (pool === '') return undefined;
  if (isPoolName(pool)) return pool;
  throw problemAt(file, {
    code: 'CONFIG_INVALID',
    field: `metadata.labels[${marks.pool}]`,
    detail: 'must be the name of a pool',
    help: poolNameHelp,
  });
}

/** Builds the Secret. It is named after the config, or after the pool if the config has no name. */
function buildSecret(call: Call, file: FileObject, pool: string | undefined): Secret {
  const usualName = pool === undefined ? undefined : `gardener-node-agent-${pool}`;
  const hasName = stringAt(file.value, 'metadata', 'name') !== '';
  // `reviewConfigFile` has checked the value.
  const secret = nodeAgentSecretOf(file.value as unknown as OperatingSystemConfig, {
    name: hasName ? undefined : usualName,
    pool,
  });

  const name = requireSecretName(file, secret);
  if (usualName !== undefined && name !== usualName) {
    const warning: NodeConfigProblem = {
      code: 'SECRET_NAME_UNUSUAL',
      field: 'metadata.name',
      detail: `the roles from "kubectl inplace manifests" for pool ${pool} cover only the Secret ${usualName}`,
      help: 'use that name, or extend the roles',
    };
    printConfigWarnings(call, file, [warning]);
  }
  return secret;
}

function requireSecretName(file: FileObject, { metadata }: Secret): string {
  const refusal = (detail: string, help: string): Problem =>
    problemAt(file, { code: 'CONFIG_INVALID', field: 'metadata.name', detail, help });

  const name = metadata?.name ?? '';
  if (name === '') throw refusal('the Secret needs a name', 'set metadata.name, or pass --pool');
  if (!isDnsSubdomain(name)) {
    throw refusal(
      'must be the name of a Secret',
      'use lowercase letters, digits, hyphens and dots',
    );
  }
  return name;
}

/** Throws if the API server would refuse the Secret, and warns if `kubectl apply` would fail. */
function checkSize(call: Call, file: FileObject, secret: Secret): void {
  const dataBytes = Buffer.byteLength(secret.data?.['osc.yaml'] ?? '', 'base64');
  if (dataBytes > maxDataBytes) {
    throw problemAt(file, {
      code: 'SECRET_TOO_LARGE',
      field: 'spec',
      detail: `the config has ${dataBytes} bytes, but a Secret holds at most ${maxDataBytes} (1 MiB)`,
      help: 'take large files from an image, with imageRef',
    });
  }

  if (JSON.stringify(secret).length + annotationOverheadBytes > maxAnnotationBytes) {
    const warning: NodeConfigProblem = {
      code: 'SECRET_LARGE',
      field: 'spec',
      detail: 'the Secret is too large for the annotation that kubectl apply writes',
      help: 'use kubectl apply --server-side',
    };
    printConfigWarnings(call, file, [warning]);
  }
}

/** Whether a name is a DNS subdomain of RFC 1123, as the name of a Secret has to be. */
const isDnsSubdomain = (name: string): boolean =>
  name.length <= 253 && /^[a-z\d]+(?:(?:\.|-+)[a-z\d]+)*$/.test(name);

function problemAt({ where }: FileObject, problem: NodeConfigProblem): Problem {
  const { code, field, detail, help } = problem;
  return new Problem(code, { where: `${where(field)} ${field}`, detail, help });
}

const usageProblem = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace config-secret', detail, help });
