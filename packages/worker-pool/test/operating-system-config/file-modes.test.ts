import { describe, expect, it } from '@jest/globals';
import { nodeAgentSecretOf } from '@gardener-inplace/worker-pool';
import { checkNodeConfig } from '../../src/node-config/check-config.js';

const fileWith = (permissions: number) => ({
  path: '/etc/a',
  permissions,
  content: { inline: { data: 'a' } },
});
const configWith = (permissions: number) => ({ spec: { files: [fileWith(permissions)] } });
const codesFor = (permissions: number) =>
  checkNodeConfig(configWith(permissions)).warnings.map(({ code }) => code);

describe('a file mode', () => {
  it.each([400, 440, 444, 500, 540, 544, 600, 604, 640, 644, 660, 664, 700, 744, 777])(
    '%i was probably meant as octal',
    (mode) => {
      expect(codesFor(mode)).toEqual(['FILE_MODE_DECIMAL']);
    },
  );

  it.each([550, 555, 666, 711, 750, 755, 758, 770, 775, 1777, 2750, 2755, 2775, 4755])(
    '%i is also unsafe',
    (mode) => {
      expect(codesFor(mode)).toEqual(['FILE_MODE_UNSAFE']);
    },
  );

  const usual =
    '0 111 400 440 444 500 540 544 550 555 600 604 622 640 644 660 664 666 700 704 705 711 740 744 750 751 754 755 770 774 775 777';
  it.each(`${usual} 1755 1777 2750 2755 2775 4111 4711 4750 4754 4755 6755`.split(' '))(
    '0%s causes no warning',
    (octal) => {
      expect(codesFor(Number.parseInt(octal, 8))).toEqual([]);
    },
  );

  it('is checked in the files of the OS extension too', () => {
    expect(
      checkNodeConfig({ spec: {}, status: { extensionFiles: [fileWith(420), fileWith(755)] } })
        .warnings,
    ).toEqual([
      {
        code: 'FILE_MODE_UNSAFE',
        field: 'status.extensionFiles[1].permissions',
        detail: '755 is read as decimal and gives mode 01363, which makes the file world-writable',
        help: 'for mode 0755, write 0o755, or 493 in JSON',
      },
    ]);
  });
});

describe('nodeAgentSecretOf', () => {
  it.each([
    [
      0o764,
      '500 and 0764 are the same number, and give mode 0764; for mode 0500, write 0o500, or 320 in JSON; if you mean 0764, choose another mode, because it looks like 0500 without its zero (FILE_MODE_DECIMAL)',
    ],
    [
      644,
      '644 is read as decimal and gives mode 01204; for mode 0644, write 0o644, or 420 in JSON (FILE_MODE_DECIMAL)',
    ],
    [
      755,
      '755 is read as decimal and gives mode 01363, which makes the file world-writable; for mode 0755, write 0o755, or 493 in JSON (FILE_MODE_UNSAFE)',
    ],
  ])('refuses the mode %i', (mode, message) => {
    expect(() => nodeAgentSecretOf(configWith(mode))).toThrow(
      new TypeError(`nodeAgentSecretOf: spec.files[0].permissions: ${message}`),
    );
  });

  it.each([0o644, 0o755, 0o777, 0o4755])('keeps the mode %i', (mode) => {
    const data = nodeAgentSecretOf(configWith(mode)).data?.['osc.yaml'] ?? '';
    expect(Buffer.from(data, 'base64').toString()).toContain(`"permissions":${mode}`);
  });
});
