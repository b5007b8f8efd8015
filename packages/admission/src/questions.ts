import type { AccessRule, Logger } from '@gardener-inplace/kube-runtime';
import { fullName, type Reading, type SourceName } from './sources.js';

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
  /** The check does not apply if the server lacks this kind. */
  readonly about?: SourceName;
}

const needs: Readonly<Record<WebhookQuestion, Need>> = {
  shoots: { reads: ['cloudprofiles', 'namespacedcloudprofiles'] },
  cloudprofiles: { reads: [], about: 'cloudprofiles' },
  namespacedcloudprofiles: { reads: ['cloudprofiles'], about: 'namespacedcloudprofiles' },
  machinedeployments: { reads: [], about: 'machinedeployments' },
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
  asked: readonly WebhookQuestion[] | undefined,
): ReadonlySet<SourceName> {
  if (asked !== undefined && !areQuestions(asked)) {
    throw new TypeError(
      `questions can't be ${JSON.stringify(asked)}; name some of ${allQuestions.join(', ')}`,
    );
  }
  const kindsOf = (question: WebhookQuestion): readonly SourceName[] => {
    const { reads, about } = needs[question];
    return asked === undefined && about !== undefined ? [...reads, about] : reads;
  };
  return new Set((asked ?? allQuestions).flatMap(kindsOf));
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
  const names = [...chooseSources(questions)];
  const profiles = names.filter((name) => name !== 'nodes');
  const verbs = ['list', 'watch'];
  return [
    ...(profiles.length === 0
      ? []
      : [{ apiGroups: ['core.gardener.cloud'], resources: profiles, verbs }]),
    ...(names.includes('nodes') ? [{ apiGroups: [''], resources: ['nodes'], verbs }] : []),
  ];
}

/** While discovery is still running, that is given as the reason. */
export function decideQuestionState(
  question: WebhookQuestion,
  reading: (name: SourceName) => Reading,
): QuestionState {
  const { reads, about } = needs[question];
  const no = (reason: string): QuestionState => ({ question, isAnswered: false, reason });
  if (about !== undefined && reading(about) === 'absent') {
    return no(`the cluster has no ${fullName(about)}`);
  }
  for (const name of reads) {
    const sourceState = reading(name);
    // Older Gardener releases have no NamespacedCloudProfiles.
    if (
      sourceState === 'read' ||
      (sourceState === 'absent' && name === 'namespacedcloudprofiles')
    ) {
      continue;
    }
    if (sourceState === 'absent') return no(`the cluster has no ${fullName(name)}`);
    return no(
      sourceState === 'forbidden'
        ? `the account may not list ${fullName(name)}`
        : `${fullName(name)} are not known yet`,
    );
  }
  return { question, isAnswered: true };
}

/** Logs every question whose state has changed since the last call. */
export function createQuestionLog(log: Logger): (states: readonly QuestionState[]) => void {
  const told = new Map<WebhookQuestion, string | undefined>();
  return (states) => {
    for (const { question, reason } of states) {
      if (told.has(question) && told.get(question) === reason) continue;
      told.set(question, reason);
      if (reason === undefined) log.info({ question }, 'Question is answered');
      else log.info({ question, reason }, 'Question is not answered');
    }
  };
}
