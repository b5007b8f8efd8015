import type { AccessRule } from '@gardener-inplace/kube-runtime';
import { fullName, type SourceName, type Sources, type SourceState } from './sources.js';

/** What the webhook can check. Each has its own path below `/validate/`. */
export type WebhookQuestion =
  | 'shoots'
  | 'cloudprofiles'
  | 'namespacedcloudprofiles'
  | 'machinedeployments'
  | 'declared-features';

/** Whether a question can be answered in this cluster. */
export interface QuestionState {
  readonly question: WebhookQuestion;
  readonly isAnswered: boolean;
  /** Why it cannot be answered. */
  readonly reason?: string;
}

interface Need {
  /** Kinds that the check has to read. */
  readonly reads: readonly SourceName[];
  /** The kind that it judges. The check does not apply if the server lacks that kind. */
  readonly judges?: SourceName;
}

const needs: Readonly<Record<WebhookQuestion, Need>> = {
  shoots: { reads: ['cloudprofiles', 'namespacedcloudprofiles'] },
  cloudprofiles: { reads: [], judges: 'cloudprofiles' },
  namespacedcloudprofiles: { reads: ['cloudprofiles'], judges: 'namespacedcloudprofiles' },
  machinedeployments: { reads: [], judges: 'machinedeployments' },
  'declared-features': { reads: ['nodes'] },
};

export const allQuestions = Object.keys(needs) as readonly WebhookQuestion[];

/** Whether a value is a non-empty list of questions. */
const areQuestions = (value: unknown): value is readonly WebhookQuestion[] =>
  Array.isArray(value) &&
  value.length > 0 &&
  value.every((each) => allQuestions.includes(each as WebhookQuestion));

/**
 * The kinds to watch. Questions that are listed explicitly are assumed to apply.
 *
 * @throws TypeError if the list of questions is invalid.
 */
export function chooseSources(
  configured: readonly WebhookQuestion[] | undefined,
): readonly SourceName[] {
  if (configured !== undefined && !areQuestions(configured)) {
    throw new TypeError(
      `questions can't be ${JSON.stringify(configured)}; name some of ${allQuestions.join(', ')}`,
    );
  }
  const neededKinds = (question: WebhookQuestion): readonly SourceName[] => {
    const { reads, judges } = needs[question];
    return configured === undefined && judges !== undefined ? [...reads, judges] : reads;
  };
  return [...new Set((configured ?? allQuestions).flatMap(neededKinds))];
}

/**
 * The webhook's permissions, for a ClusterRole. MachineDeployments arrive with each request and are
 * never read.
 *
 * @param questions default: all of them
 * @example admissionAccess(['declared-features']) // list and watch nodes
 */
export function admissionAccess(
  questions: readonly WebhookQuestion[] = allQuestions,
): readonly AccessRule[] {
  const names = chooseSources(questions);
  const profiles = names.filter((name) => name !== 'nodes');
  const verbs = ['list', 'watch'];
  const rules = [
    { apiGroups: ['core.gardener.cloud'], resources: profiles, verbs },
    { apiGroups: [''], resources: names.filter((name) => name === 'nodes'), verbs },
  ];
  return rules.filter(({ resources }) => resources.length > 0);
}

export function decideQuestionState(
  question: WebhookQuestion,
  sources: Pick<Sources, 'stateOf'>,
): QuestionState {
  const { reads, judges } = needs[question];
  if (judges !== undefined && sources.stateOf(judges) === 'absent') {
    return { question, isAnswered: false, reason: describeAbsence(judges) };
  }
  for (const name of reads) {
    const reason = whyUnreadable(name, sources.stateOf(name));
    if (reason !== undefined) return { question, isAnswered: false, reason };
  }
  return { question, isAnswered: true };
}

function whyUnreadable(name: SourceName, state: SourceState): string | undefined {
  switch (state) {
    case 'listed':
      return undefined;
    case 'absent':
      // Older Gardener releases have no NamespacedCloudProfiles.
      return name === 'namespacedcloudprofiles' ? undefined : describeAbsence(name);
    case 'forbidden':
      return `the account may not list ${fullName(name)}`;
    case 'unknown':
      return `${fullName(name)} are not known yet`;
  }
}

const describeAbsence = (name: SourceName): string => `the cluster has no ${fullName(name)}`;
