import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { chmod, cp, mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { run } from '../parts/run.js';

/** What the images' names begin with. The suite has loopback to itself. */
export const imageRegistry = '127.0.0.1:5000';

/** An image of one layer, made of files of this machine. */
export interface Image {
  readonly command?: readonly string[];
  /** Files of this machine by their paths in the image. */
  readonly files: Readonly<Record<string, string>>;
  /** Targets of symbolic links by their paths. */
  readonly links?: Readonly<Record<string, string>>;
}

export interface Registry {
  /** The URLs that were requested so far. */
  readonly requests: readonly string[];
  /** When each of them arrived, in milliseconds since the epoch. */
  readonly requestTimes: readonly number[];
  /** Makes an image available under another name. */
  tag(image: string, name: string): void;
  /** Sends only the first half of the next layer that is requested, and then nothing more. */
  stallNextLayer(): { readonly isStalled: boolean };
  /** Breaks off all downloads. */
  dropConnections(): void;
}

interface Blob {
  readonly mediaType: string;
  readonly bytes: Buffer;
}

const types = 'application/vnd.oci.image';
const digestOf = (bytes: Buffer): string =>
  `sha256:${createHash('sha256').update(bytes).digest('hex')}`;

const configOf = ({ command = [] }: Image, layerDigest: string) => ({
  architecture: process.arch === 'x64' ? 'amd64' : process.arch,
  os: 'linux',
  config: { Env: ['PATH=/bin'], Cmd: command },
  rootfs: { type: 'layers', diff_ids: [layerDigest] },
});

/** Writes an image as `docker save` does, for `ctr images import`. */
export async function writeArchive(
  image: Image,
  names: readonly string[],
  file: string,
): Promise<void> {
  const draft = await mkdtemp(`${file}-`);
  const layer = await layerOf(image, draft);
  await writeFile(join(draft, 'layer.tar'), layer);
  await writeFile(join(draft, 'config.json'), JSON.stringify(configOf(image, digestOf(layer))));
  await writeFile(
    join(draft, 'manifest.json'),
    JSON.stringify([{ Config: 'config.json', RepoTags: names, Layers: ['layer.tar'] }]),
  );
  await run('tar', ['-C', draft, '-cf', file, 'manifest.json', 'config.json', 'layer.tar']);
  await rm(draft, { recursive: true });
}

/**
 * Serves images to containerd. It listens until the process ends.
 * @param images by name and tag, for example `busybox:1`
 * @param folder for drafts
 */
export async function startRegistry(
  images: Readonly<Record<string, Image>>,
  folder: string,
): Promise<Registry> {
  const blobs = new Map<string, Blob>();
  const manifests = new Map<string, string>();
  const put = (mediaType: string, bytes: Buffer) => {
    const digest = digestOf(bytes);
    blobs.set(digest, { mediaType, bytes });
    return { mediaType, digest, size: bytes.length };
  };
  const putJson = (mediaType: string, value: object) =>
    put(mediaType, Buffer.from(JSON.stringify(value)));

  for (const [name, image] of Object.entries(images)) {
    const layer = put(`${types}.layer.v1.tar`, await layerOf(image, folder));
    const config = putJson(`${types}.config.v1+json`, configOf(image, layer.digest));
    const manifest = {
      schemaVersion: 2,
      mediaType: `${types}.manifest.v1+json`,
      config,
      layers: [layer],
    };
    manifests.set(name, putJson(manifest.mediaType, manifest).digest);
  }

  const requests: string[] = [];
  const requestTimes: number[] = [];
  let stall: { isStalled: boolean } | undefined;
  const server = createServer(({ url = '', method }, response) => {
    requests.push(url);
    requestTimes.push(Date.now());
    const [, name, reference = ''] = /^\/v2\/(.+)\/(?:manifests|blobs)\/([^?]+)/.exec(url) ?? [];
    const blob = blobs.get(manifests.get(`${name}:${reference}`) ?? reference);
    if (url === '/v2/') {
      response.end('{}');
      return;
    }
    if (blob === undefined) {
      response.writeHead(404).end('{}');
      return;
    }
    const { mediaType, bytes } = blob;
    response.writeHead(200, {
      'content-type': mediaType,
      'content-length': bytes.length,
      'docker-content-digest': digestOf(bytes),
    });
    if (stall?.isStalled === false && method === 'GET' && mediaType.endsWith('.tar')) {
      stall.isStalled = true;
      response.write(bytes.subarray(0, bytes.length / 2));
      return;
    }
    response.end(method === 'HEAD' ? undefined : bytes);
  });
  const [host, port] = imageRegistry.split(':');
  await once(server.listen(Number(port), host), 'listening');
  return {
    requests,
    requestTimes,
    dropConnections: () => server.closeAllConnections(),
    tag: (image, name) => {
      manifests.set(name, manifests.get(image) ?? '');
    },
    stallNextLayer: () => {
      stall = { isStalled: false };
      return stall;
    },
  };
}

async function layerOf({ files, links = {} }: Image, folder: string): Promise<Buffer> {
  const layer = await mkdtemp(join(folder, 'layer-'));
  // It becomes the root of containers that may not run as root.
  await chmod(layer, 0o755);
  const place = async (path: string): Promise<string> => {
    await mkdir(dirname(join(layer, path)), { recursive: true });
    return join(layer, path);
  };
  for (const [path, source] of Object.entries(files)) await cp(source, await place(path));
  for (const [path, target] of Object.entries(links)) await symlink(target, await place(path));
  await run('tar', [
    '-C',
    layer,
    '--owner=0',
    '--group=0',
    '--numeric-owner',
    '-cf',
    `${layer}.tar`,
    '.',
  ]);
  const bytes = await readFile(`${layer}.tar`);
  await rm(layer, { recursive: true });
  await rm(`${layer}.tar`);
  return bytes;
}
