import { readdirSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { messages } from '@gardener-inplace/validation';
import { type RuleDescription, ruleDescriptions } from '@gardener-inplace/validation/internal';
import { escapeHtml, page, plainItem as item, prose, wrap } from '../markdown.js';
import { type Generated, root } from '../output.js';

/**
 * What only the source of a rule shows. The reason is a doc comment, so editors display it and
 * bundles don't carry it.
 */
interface Definition {
  readonly file: string;
  readonly reason: string;
}

/** A doc comment, a line that opens an object, and `id` as its first property. */
const documentedRule = /\/\*\*((?:(?!\*\/)[^])*)\*\/\n.*\{\n +id: '([^']+)'/g;

/** Finds the documented rules in a folder, by id. */
function readDefinitions(folder: string): ReadonlyMap<string, Definition> {
  const definitions = new Map<string, Definition>();
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((name) =>
    name.endsWith('.ts'),
  );
  for (const file of files) {
    for (const [, comment = '', id = ''] of readFileSync(join(folder, file), 'utf8').matchAll(
      documentedRule,
    )) {
      const other = definitions.get(id);
      if (other) {
        throw new Error(
          `Rule ${id} is defined in both ${other.file} and ${file}. Give one of them a new id.`,
        );
      }
      definitions.set(id, {
        file: file.replaceAll(sep, '/'),
        reason: comment.replace(/\s*\n\s*\*? ?/g, ' ').trim(),
      });
    }
  }
  return definitions;
}

interface Chapter {
  readonly title: string;
  readonly intro: string;
  readonly prefix: string;
}

const chapters: readonly Chapter[] = [
  { prefix: 'V-SHOOT', title: 'Shoot', intro: 'Checked by `judgeShoot`.' },
  {
    prefix: 'PROFILE',
    title: 'Which CloudProfile',
    intro: 'Checked by every function that takes a Shoot and its profile.',
  },
  { prefix: 'V-ADM', title: 'Shoot against its CloudProfile', intro: 'Checked by `judgeShoot`.' },
  {
    prefix: 'V-PROV',
    title: 'Shoot on its provider',
    intro: 'Checked by `judgeShoot`, for updates on AWS, Azure, GCP and OpenStack.',
  },
  {
    prefix: 'M-',
    title: 'Defaults',
    intro: 'Checked by `judgeShoot` while it fills in defaults.',
  },
  {
    prefix: 'V-CP',
    title: 'CloudProfile',
    intro: 'Checked by `validateCloudProfile`, and for the versions in a NamespacedCloudProfile.',
  },
  {
    prefix: 'V-NCP',
    title: 'NamespacedCloudProfile',
    intro: 'Checked by `validateNamespacedCloudProfile`.',
  },
  {
    prefix: 'V-EXT',
    title: 'Worker and OperatingSystemConfig',
    intro: 'Checked by `validateWorkerResource` and `validateOperatingSystemConfig`.',
  },
  { prefix: 'V-MD', title: 'MachineDeployment', intro: 'Checked by `validateMachineDeployment`.' },
  {
    prefix: 'V-POOL',
    title: 'InPlacePool',
    intro: 'Checked by `reviewInPlacePool`. V-POOL-09 to V-POOL-12 apply to single nodes.',
  },
  {
    prefix: 'STRICT',
    title: 'Stricter than upstream',
    intro: 'Checked with `strict: true`; each closes a gap that upstream leaves open.',
  },
  {
    prefix: 'PATH',
    title: 'Update paths',
    intro: 'Reported by `planUpdatePath`, along with some of the Shoot rules.',
  },
  { prefix: 'S', title: 'Shape', intro: 'Checked for every object.' },
  { prefix: 'VOCABULARY', title: 'Vocabulary', intro: 'Checked for every object.' },
];

const introduction = `\`kubectl inplace validate\`, the admission webhook and the library \`@gardener-inplace/validation\` check Shoots,
  CloudProfiles, InPlacePools and related objects against the rules on this page. Each error names its rule, such as \`V-SHOOT-05\`. If a
  change was refused, search this page for that id or for the message. Other errors are listed under [Codes](codes.md).

  An entry starts with the rule and its reason. The list below it says which error is reported on which field, and gives the possible
  messages. _Source_ links to the rule's code. For a rule that follows [Gardener](https://github.com/gardener/gardener), _Source_ also names
  Gardener's function and the first Gardener release with that rule.

  See also the [differences from upstream](differences.md) and [how to add a rule](../maintainers/writing-code.md#a-validation-rule).`;

function entry(
  { id, sentence, condition, exceptions, source, since }: RuleDescription,
  definition: Definition | undefined,
): string {
  if (!definition) {
    throw new Error(`Rule ${id} has no reason. Write it as a doc comment directly above the rule.`);
  }
  const own = Object.entries(messages).filter(([key]) => key.split('/')[0] === id);
  return [
    `### ${id}`,
    '',
    ...wrap(escapeHtml(`**${sentence.replaceAll('*', '\\*')}** ${definition.reason}`)),
    '',
    item(`${condition}${exceptions === undefined ? '' : ` Exceptions: ${exceptions}`}`),
    ...own.map(([, message]) => item(`\`${message}\``)),
    item(
      `[Source](../../packages/validation/src/${definition.file}): ${source}${since === undefined ? '' : `; since ${since}`}`,
    ),
    '',
  ].join('\n');
}

/** `V-SHOOT-2` before `V-SHOOT-10`. */
const byNumber = (a: RuleDescription, b: RuleDescription): number =>
  a.id.localeCompare(b.id, 'en', { numeric: true });

/** The rules as Markdown. Every rule is in the first chapter whose prefix it has. */
export function rules(): Generated {
  const definitions = readDefinitions(join(root, 'packages/validation/src'));
  const unused = [...definitions.keys()].filter(
    (id) => !ruleDescriptions.some((rule) => rule.id === id),
  );
  if (unused.length > 0) {
    throw new Error(
      `${unused.join(', ')} would never run. Add it to a list of rules: see docs/maintainers/writing-code.md.`,
    );
  }
  const chapterOf = ({ id }: RuleDescription): Chapter | undefined =>
    chapters.find(({ prefix }) => id.startsWith(prefix));
  const homeless = ruleDescriptions.filter((rule) => !chapterOf(rule));
  if (homeless.length > 0) {
    throw new Error(`no chapter for ${homeless.map(({ id }) => id).join(', ')}`);
  }
  const lines = [
    '# Validation rules',
    '',
    ...prose(introduction),
    '',
    ...chapters.flatMap((chapter) => [
      `## ${chapter.title}`,
      '',
      chapter.intro,
      '',
      ...ruleDescriptions
        .filter((rule) => chapterOf(rule) === chapter)
        .sort(byNumber)
        .map((rule) => entry(rule, definitions.get(rule.id))),
    ]),
  ];
  return { outputs: [page('docs/reference/rules.md', 'the rules of packages/validation', lines)] };
}
