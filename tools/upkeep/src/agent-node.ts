// Watches and raises the Node inside the agent's executable. The check cannot tell a security
// release from any other, so it reports every newer release of the pinned major.
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { read, type Report, run, write } from './repository.js';
import { compareVersions, readSupport, withFlags, writeSupport } from './support.js';

export const pinFile = 'tools/agent-binary/src/node-release.ts';
const versionPlace = /(?<=nodeVersion = ')[\d.]+/;
const checksumPlace = /'(linux-\w+)': '[0-9a-f]{64}'/g;

/** The Node inside the agent's executable. */
export interface Pin {
  readonly version: string;
  readonly platforms: readonly string[];
}

export function readPin(source: string): Pin {
  const version = versionPlace.exec(source)?.[0];
  const platforms = [...source.matchAll(checksumPlace)].map(([, platform = '']) => platform);
  if (version === undefined || platforms.length === 0) {
    throw new Error(`${pinFile} has lost its version or its checksums.`);
  }
  return { version, platforms };
}

export const withPin = (
  source: string,
  version: string,
  checksumOf: (platform: string) => string,
): string =>
  source
    .replace(versionPlace, version)
    .replace(checksumPlace, (_, platform: string) => `'${platform}': '${checksumOf(platform)}'`);

const published = (platform: string): readonly string[] =>
  JSON.parse(
    run('npm', ['view', '--json', '--prefer-online', `node-${platform}`, 'versions'], tmpdir()),
  ) as readonly string[];

/**
 * The newest release of the pinned major for any platform. Throws for a list that lacks the pin,
 * which could hide a newer release too.
 */
function newestRelease({ version, platforms }: Pin, versionsOf = published): string {
  const sameMajor = new RegExp(`^${Number.parseInt(version, 10)}\\.\\d+\\.\\d+$`);
  const releases = platforms.flatMap((platform) => {
    const versions = versionsOf(platform);
    if (!versions.includes(version)) {
      throw new Error(`The registry does not list node-${platform}@${version}.`);
    }
    return versions.filter((each) => sameMajor.test(each));
  });
  return releases.sort(compareVersions).at(-1) ?? version;
}

/** Needs the npm registry, so the nightly workflow runs it and `npm test` does not. */
export function checkAgentNode(
  pin = readPin(read(pinFile)),
  versionsOf = published,
): readonly string[] {
  const newest = newestRelease(pin, versionsOf);
  return newest === pin.version
    ? []
    : [
        `The agent's executable has Node ${pin.version}, and ${newest} is out: run \`npm run upkeep -- agent-node\``,
      ];
}

function downloadedChecksum(platform: string, version: string): string {
  console.log(`Reading node-${platform}@${version}`);
  const folder = mkdtempSync(join(tmpdir(), 'agent-node-'));
  try {
    run(
      'npm',
      ['pack', '--loglevel=error', '--ignore-scripts', `node-${platform}@${version}`],
      folder,
    );
    run('tar', ['-xzf', `node-${platform}-${version}.tgz`, 'package/bin/node'], folder);
    return createHash('sha256')
      .update(readFileSync(join(folder, 'package/bin/node')))
      .digest('hex');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Moves the executable, and the Node matrix with it, to the newest release of its major. */
export function raiseAgentNode(): Report {
  const source = read(pinFile);
  const pin = readPin(source);
  const version = newestRelease(pin);
  if (version === pin.version) {
    return { done: [`Node ${version} is the newest release of its major.`], decisions: [] };
  }
  const raised = withPin(source, version, (platform) => downloadedChecksum(platform, version));
  write(pinFile, raised);
  writeSupport(withFlags(readSupport(), { node: version }));
  return {
    done: [`The agent's executable and the Node matrix use Node ${version}.`],
    decisions: [
      `Compare the checksums in ${pinFile} with bin/node of the signed archives of the Node.js project.`,
      'Run `npm run verify -- real-node`, and add a changeset for node-agent.',
    ],
  };
}
