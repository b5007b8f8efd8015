import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { createContainerdImages } from '../../src/index.js';

let root: string;
const file = {
  image: 'registry/kubelet:v1',
  filePathInImage: '/bin/kubelet',
  destination: '/opt/bin/kubelet',
  mode: 0o755,
};
const signal = new AbortController().signal;

/** A stand-in for ctr: notes its calls, and shows one file where an image is mounted. */
const ctr = (lines = ''): readonly string[] => {
  const path = join(root, 'ctr');
  writeFileSync(
    path,
    `#!/bin/sh\necho "$@" >> "$INPLACE_ROOT/calls"\n${lines}\n[ "$4" = mount ] && mkdir "$6/bin" && echo binary > "$6/bin/kubelet"\nexit 0\n`,
  );
  chmodSync(path, 0o755);
  return [path];
};

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'inplace-images-'));
  mkdirSync(join(root, 'opt/bin'), { recursive: true });
  writeFileSync(join(root, 'opt/bin/kubelet'), 'old');
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

const verbs = (): readonly string[] =>
  readFileSync(join(root, 'calls'), 'utf8')
    .trim()
    .split('\n')
    .map((call) => call.split(' ')[3] ?? '');

describe('a file out of a container image', () => {
  it('is pulled, copied from a mounted view and put in place', async () => {
    await createContainerdImages({ root, program: ctr() }).extract(file, signal);
    expect(readFileSync(join(root, 'opt/bin/kubelet'), 'utf8')).toBe('binary\n');
    expect(statSync(join(root, 'opt/bin/kubelet')).mode & 0o777).toBe(0o755);
    expect(verbs()).toEqual(['pull', 'mount', 'unmount']);
  });

  it('leaves the old one when the image does not have it, and unmounts', async () => {
    const extraction = createContainerdImages({ root, program: ctr() }).extract(
      { ...file, filePathInImage: '/other' },
      signal,
    );
    await expect(extraction).rejects.toThrow('ENOENT');
    expect(readFileSync(join(root, 'opt/bin/kubelet'), 'utf8')).toBe('old');
    expect(readdirSync(join(root, 'opt/bin'))).toEqual(['kubelet']);
    expect(verbs()).toEqual(['pull', 'mount', 'unmount']);
  });

  it('is never one of the host, whatever links the image holds', async () => {
    writeFileSync(join(root, 'secret'), 'of the host');
    const program = ctr(
      `[ "$4" = mount ] && ln -s ${join(root, 'secret')} "$6/link" && ln -s /bin/kubelet "$6/inside"`,
    );
    const images = createContainerdImages({ root, program });
    await expect(images.extract({ ...file, filePathInImage: '/link' }, signal)).rejects.toThrow(
      'ENOENT',
    );
    await images.extract({ ...file, filePathInImage: '/inside' }, signal);
    expect(readFileSync(join(root, 'opt/bin/kubelet'), 'utf8')).toBe('binary\n');
  });

  it('arrives twice although containerd 2.2 still knows the first mount point', async () => {
    const refuseKnownName =
      '[ "$4" = mount ] && [ "$(grep -c " mount .*$6" "$INPLACE_ROOT/calls")" != 1 ] && exit 1';
    const images = createContainerdImages({ root, program: ctr(refuseKnownName) });
    await images.extract(file, signal);
    await images.extract({ ...file, destination: '/opt/bin/copy' }, signal);
    expect(readdirSync(join(root, 'opt/bin'))).toEqual(['copy', 'kubelet']);
  });

  it('unmounts what an earlier extraction left mounted', async () => {
    const state = join(root, 'var/lib/gardener-inplace-node-agent');
    const program = ctr('[ "$4" = unmount ] && echo busy && exit 1');
    await expect(createContainerdImages({ root, program }).extract(file, signal)).rejects.toThrow(
      'busy',
    );
    expect(readdirSync(state)).toHaveLength(1);
    await createContainerdImages({ root, program: ctr() }).extract(
      { ...file, image: 'registry/kubelet:v2' },
      signal,
    );
    expect(verbs().slice(3)).toEqual(['unmount', 'pull', 'mount', 'unmount']);
    expect(readdirSync(state)).toEqual([]);
  });

  it.each([
    ['prints megabytes of progress', 'head -c 3000000 /dev/zero'],
    [
      'is version 2, and the mirror has one platform',
      '[ "$4" = pull ] && [ "$5" != --skip-metadata ] && exit 1',
    ],
    [
      'is version 1',
      '[ "$5" = --skip-metadata ] && echo "ctr: flag provided but not defined: -skip-metadata" >&2 && exit 1',
    ],
  ])('arrives if ctr %s', async (_, lines) => {
    await createContainerdImages({ root, program: ctr(lines) }).extract(file, signal);
    expect(readFileSync(join(root, 'opt/bin/kubelet'), 'utf8')).toBe('binary\n');
  });

  it.each([
    ['echo registry/kubelet:v1', true],
    ['', false],
  ])('is in an image that the node has if ctr lists it: %j', async (answer, isThere) => {
    const images = createContainerdImages({ root, program: ctr(answer) });
    expect(await images.has?.(file.image, signal)).toBe(isThere);
    await images.remove?.(file.image);
    expect(readFileSync(join(root, 'calls'), 'utf8').split('\n')).toEqual([
      '--namespace k8s.io images list --quiet name=="registry/kubelet:v1"',
      '--namespace k8s.io images remove --sync registry/kubelet:v1',
      '',
    ]);
  });

  it('says why a pull failed', async () => {
    const program = ctr('echo "no such image" >&2; exit 1');
    await expect(createContainerdImages({ root, program }).extract(file, signal)).rejects.toThrow(
      'exit 1: no such image',
    );
  });
});
