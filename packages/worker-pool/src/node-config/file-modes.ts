import type { File, OperatingSystemConfig } from '@gardener-inplace/api';
import type { NodeConfigProblem } from './shape.js';

/** @internal */
export const modeHelp =
  'write the mode in octal, with a leading zero and without quotes, such as 0644';

/**
 * Whether a user would normally choose this mode: write permission comes with read permission, the
 * group may do no more than the owner, and others no more than the group.
 */
function isOrdinary(mode: number): boolean {
  const owner = (mode >> 6) & 7;
  const group = (mode >> 3) & 7;
  const others = mode & 7;
  const writesOnly = (bits: number): boolean => (bits & 6) === 2;
  return (
    mode <= 0o7777 &&
    owner !== 0 &&
    ![owner, group, others].some(writesOnly) &&
    (group & ~owner) === 0 &&
    (others & ~group) === 0
  );
}

const hasOctalDigits = (mode: number): boolean => /^[0-7]{3,4}$/.test(String(mode));

/**
 * Whether a number makes more sense as octal digits: 755 is mode 1363, whereas 420 is mode 0644.
 */
function looksOctal(mode: number): boolean {
  // Both readings of 500 are ordinary, but 0500 is far more common than 0764.
  if (mode === 500) return true;
  if (!Number.isInteger(mode) || isOrdinary(mode)) return false;
  // These numbers set the sticky bit, which has no effect on a file. They include typos: YAML reads
  // 0758 as decimal.
  if (mode >= 0o1000 && mode <= 999) return true;
  return hasOctalDigits(mode) && isOrdinary(Number.parseInt(String(mode), 8));
}

const dangers = [
  [0o2, 'world-writable'],
  [0o4000, 'setuid'],
  [0o2000, 'setgid'],
] as const;

function modeProblem(mode: number, field: string): NodeConfigProblem {
  const effects = dangers.filter(([bit]) => (mode & bit) !== 0).map(([, effect]) => effect);
  const danger = effects.length === 0 ? '' : `, which makes the file ${effects.join(' and ')}`;
  const code = effects.length === 0 ? 'FILE_MODE_DECIMAL' : 'FILE_MODE_UNSAFE';
  const octal = `0${mode.toString(8)}`;
  const help = hasOctalDigits(mode)
    ? `for mode 0${mode}, write 0o${mode}, or ${Number.parseInt(String(mode), 8)} in JSON`
    : modeHelp;
  if (mode > 0o777) {
    const detail = `${mode} is read as decimal and gives mode ${octal}${danger}`;
    return { code, field, detail, help };
  }

  // The user may have meant this mode. After parsing, nothing shows how the number was written.
  return {
    code,
    field,
    detail: `${mode} and ${octal} are the same number, and give mode ${octal}${danger}`,
    help: `${help}; if you mean ${octal}, choose another mode, because it looks like 0${mode} without its zero`,
  };
}

/** The files of a config, each with the path of its field. @internal */
export const filesOf = (
  config: OperatingSystemConfig,
): readonly (readonly [field: string, file: File])[] =>
  Object.entries({
    'spec.files': config?.spec?.files,
    'status.extensionFiles': config?.status?.extensionFiles,
  }).flatMap(([field, files]) =>
    Array.isArray(files) ? files.map((file: File, at) => [`${field}[${at}]`, file] as const) : [],
  );

/** Finds the file modes that were probably meant as octal, in a config of any shape. */
export const findLostOctals = (config: OperatingSystemConfig): readonly NodeConfigProblem[] =>
  filesOf(config).flatMap(([field, file]) => {
    const mode = file?.permissions;
    return typeof mode === 'number' && looksOctal(mode)
      ? [modeProblem(mode, `${field}.permissions`)]
      : [];
  });
