// Writes the page of Events from events.yaml, and compares that file with the Events that the
// packages record.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { blocks, page, prose, table } from '../markdown.js';
import { type Generated, root } from '../output.js';
import { packageSources, type Source, withoutComments } from './package-sources.js';

/** An entry of events.yaml. */
interface Section {
  readonly heading: string;
  readonly intro: string;
  /** By reason. `about` is the object that gets the Event. */
  readonly events: Readonly<Record<string, { readonly about: string; readonly meaning: string }>>;
}

interface RecordedEvent {
  readonly path: string;
  readonly type: string;
  /** Undefined unless a literal reason follows the type. */
  readonly reason: string | undefined;
}

const sourceFile = 'tools/generators/events.yaml';

const eventPattern = /\btype: '(Normal|Warning)'(?!;| \|)(?:,\s*reason: '(\w+)')?/g;

/** `declared-features` is left out, because it only returns the Event that a kubelet records. */
export function findEvents(sources: readonly Source[]): RecordedEvent[] {
  return sources
    .filter(({ path }) => !path.startsWith('declared-features/'))
    .flatMap(({ path, text }) => {
      const matches = [...withoutComments(text).matchAll(eventPattern)];
      return matches.map(([, type = '', reason]) => ({ path, type, reason }));
    });
}

/** The Events that the sources record and the page lacks, and the reverse. */
export function eventProblems(
  listed: readonly string[],
  recorded: readonly RecordedEvent[],
): string[] {
  const missing = recorded.flatMap(({ path, reason }) => {
    if (reason === undefined) {
      return [`packages/${path}: write an Event's reason as a string, directly after its type.`];
    }
    if (listed.includes(reason)) return [];
    return [`packages/${path}: the Event ${reason} is missing from ${sourceFile}.`];
  });
  const gone = listed
    .filter((reason) => !recorded.some((event) => event.reason === reason))
    .map((reason) => `No package records the Event ${reason}. Remove it from ${sourceFile}.`);
  return [...missing, ...gone];
}

const introduction = `This page lists the Kubernetes Events of a rollout. Read them with
  \`kubectl get events -A\` or \`kubectl describe node NODE\`. A pool that only Gardener updates
  gets none of them. \`kubectl inplace roll\` records Events only if it runs with \`--probe-port\`,
  as it does in a Deployment.

  Kubernetes deletes Events after an hour by default, so the controller also
  [logs](../monitor.md#logs) each Event. A Warning is logged at the level \`warn\`. Its field
  \`node\` names the node, \`why\` has the cause, and \`help\` has the command to run next.`;

function renderSection(section: Section, recorded: readonly RecordedEvent[]): string[] {
  const rows = Object.entries(section.events).map(([reason, { about, meaning }]) => {
    const type = recorded.find((event) => event.reason === reason)?.type ?? '';
    return [`\`${reason}\``, type, about, meaning];
  });
  return blocks(
    [section.heading],
    prose(section.intro),
    table(['Reason', 'Type', 'About', 'What has happened'], rows),
  );
}

export function events(): Generated {
  const sections = parse(readFileSync(join(root, sourceFile), 'utf8')) as Section[];
  const recorded = findEvents(packageSources());
  const chapters = sections.map((section) => renderSection(section, recorded));
  const lines = blocks(['# Events'], prose(introduction), ...chapters);
  const listed = sections.flatMap((section) => Object.keys(section.events));
  return {
    outputs: [page('docs/reference/events.md', `${sourceFile} and the packages`, lines)],
    problems: eventProblems(listed, recorded),
  };
}
