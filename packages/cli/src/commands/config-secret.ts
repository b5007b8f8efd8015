import { marks, type OperatingSystemConfig, type Secret } from '@gardener-inplace/api';
import { nodeAgentSecretOf, type NodeConfigProblem } from '@gardener-inplace/worker-pool';
import type { Call } from '../command-line/command.js';
import { refuseRepeatedJsonKeys } from '../files/documents.js';
import { type FileObject, objectsIn, onlyObject } from '../files/read-objects.js';
import { readTexts } from '../files/read-text.js';
import { formatYamlDocument, formatJson } from '../output/data.js';
import { Problem, writeProblems } from '../problem/problem.js';
import { stringAt } from '../validation/identity.js';
import { reviewConfigFile, warnAbout } from '../validation/node-config.js';

const usage = (detail: string, help: string): Problem =>
  new Problem('USAGE', { where: 'kubectl inplace config-secret', detail, help });

/**
 * Prints the Secret of a node config, or all that is wrong with the config. It never contacts a
 * cluster.
 */
export async function execute(call: Call): Promise<number> {
  const { output = 'yaml', pool } = call.flags;
  if (output !== 'yaml' && output !== 'json') {
    throw usage(
      `a Secret cannot be printed as ${JSON.stringify(output)}`,
      'use -o yaml or -o json',
    );
  }
  if (pool !== undefined && !isPoolName(pool)) {
    throw usage(`${JSON.stringify(pool)} is not the name of a pool`, poolHelp);
  }
  const file = await readNodeConfig(call);
  const { errors, warnings } = reviewConfigFile(file);
  warnAbout(call, file, warnings);
  if (errors.length > 0) {
    writeProblems(
      call.stderr,
      errors.map((error) => problemAt(file, error)),
    );
    return 1;
  }
  const secret = buildSecret(call, file);
  checkSize(call, file, secret);
  call.stdout.write(output === 'json' ? formatJson(secret) : formatYamlDocument(secret));
  return 0;
}

const problemAt = (
  { where }: FileObject,
  { code, field, detail, help }: NodeConfigProblem,
): Problem => new Problem(code, { where: `${where(field)} ${field}`, detail, help });

/** The config may leave out `apiVersion` and `kind`, as it may for the agent. */
async function readNodeConfig(call: Call): Promise<FileObject> {
  const [path, ...others] = [...(call.flags.filename ?? []), ...call.positionals];
  if (path === undefined) throw usage('no file specified', 'pass -f FILE, or -f - for stdin');
  if (others.length > 0) {
    throw usage('a Secret holds only one config', 'run the command once for each file');
  }
  const texts = await readTexts(call, path);
  const file = onlyObject(objectsIn(texts, path));
  texts.forEach(refuseRepeatedJsonKeys);
  const kind = stringAt(file.value, 'kind');
  if (kind === '' || kind === 'OperatingSystemConfig') return file;
  throw new Problem('WRONG_KIND', {
    where: file.where('kind'),
    detail: `the kind is ${JSON.stringify(kind)}, not OperatingSystemConfig`,
    help: 'pass an OperatingSystemConfig',
  });
}

const isPoolName = (name: string): boolean => /^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/.test(name);
const poolHelp = 'use at most 63 lowercase letters, digits and hyphens';

const isSecretName = (name: string): boolean =>
  name.length <= 253 && /^[a-z\d]+(?:(?:\.|-+)[a-z\d]+)*$/.test(name);

function buildSecret(call: Call, file: FileObject): Secret {
  const refuse = (field: string, detail: string, help: string): Problem =>
    problemAt(file, { code: 'CONFIG_INVALID', field, detail, help });
  const pool =
    call.flags.pool ?? (stringAt(file.value, 'metadata', 'labels', marks.pool) || undefined);
  if (pool !== undefined && !isPoolName(pool)) {
    throw refuse(`metadata.labels[${marks.pool}]`, 'must be the name of a pool', poolHelp);
  }
  const usualName = pool && `gardener-node-agent-${pool}`;
  const secret = nodeAgentSecretOf(file.value as unknown as OperatingSystemConfig, {
    name: stringAt(file.value, 'metadata', 'name') === '' ? usualName : undefined,
    pool,
    // The review has reported them.
    onWarning: () => undefined,
  });
  const name = secret.metadata?.name ?? '';
  if (name === '') {
    throw refuse('metadata.name', 'the Secret needs a name', 'set metadata.name, or pass --pool');
  }
  if (!isSecretName(name)) {
    throw refuse(
      'metadata.name',
      'must be the name of a Secret',
      'use lowercase letters, digits, hyphens and dots',
    );
  }
  if (usualName !== undefined && name !== usualName) {
    const detail = `the roles from "kubectl inplace manifests" for pool ${pool} cover only the Secret ${usualName}`;
    warnAbout(call, file, [
      {
        code: 'SECRET_NAME_UNUSUAL',
        field: 'metadata.name',
        detail,
        help: 'use that name, or extend the roles',
      },
    ]);
  }
  return secret;
}

/** The API server's limit for the data of a Secret, in bytes. */
const largestData = 1024 * 1024;
/** Its limit for annotations, where `kubectl apply` keeps a copy of the object. */
const largestAnnotations = 256 * 1024;

function checkSize(call: Call, file: FileObject, secret: Secret): void {
  const size = Buffer.byteLength(secret.data?.['osc.yaml'] ?? '', 'base64');
  if (size > largestData) {
    const detail = `the config has ${size} bytes, but a Secret holds at most ${largestData} (1 MiB)`;
    throw problemAt(file, {
      code: 'SECRET_TOO_LARGE',
      field: 'spec',
      detail,
      help: 'take large files from an image, with imageRef',
    });
  }
  // The margin is for the checksum and the keys of the annotations.
  if (JSON.stringify(secret).length + 1024 > largestAnnotations) {
    const detail = 'the Secret is too large for the annotation that kubectl apply writes';
    warnAbout(call, file, [
      { code: 'SECRET_LARGE', field: 'spec', detail, help: 'use kubectl apply --server-side' },
    ]);
  }
}
