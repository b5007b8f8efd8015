import {
  judgeShoot,
  mergeCloudProfile,
  semanticallyEqual,
  type ShootJudgement,
} from '@gardener-inplace/validation';
import type { Envelope } from '../harness/trial.js';
import { different, explained, same, type Verdict } from '../harness/verdict.js';
import { objectAt, type Json } from '../validation/json.js';
import { written, type Complaint } from '../validation/scope.js';
import { completedFields } from './completed-fields.js';
import { explainCrash, explainRefusal, type Refusal } from './explanations.js';
import type { ShootRequest } from './requests.js';

/** See `go/gardener/validation/request.go`. */
export interface ServerResponse {
  readonly shoot?: Json;
  readonly step?: 'mutation' | 'validation' | 'admission';
  readonly status?: {
    readonly message: string;
    readonly details?: {
      readonly causes?: readonly {
        readonly reason: string;
        readonly field: string;
        readonly message: string;
      }[];
    };
  };
}

const steps = {
  structure: 'structure',
  defaults: 'mutation',
  rules: 'validation',
  cloudProfile: 'admission',
} as const;

/** Some refusals have a message but no causes. */
function causesOf({ status }: ServerResponse): readonly Complaint[] {
  const { message = '', details } = status ?? {};
  if (details?.causes) {
    return details.causes.map(({ reason, field, message: detail }) => ({
      type: reason,
      field,
      detail,
    }));
  }
  if (/during (Migrate|Restore)/.test(message)) return [{ type: 'Forbidden', field: 'spec' }];
  if (message.startsWith('newly referenced')) {
    return [{ type: 'Forbidden', field: 'spec.cloudProfile' }];
  }
  return [...message.matchAll(/(spec\.\S+): Invalid value/g)].map(([, field = '']) => ({
    type: 'Invalid',
    field,
  }));
}

function ourAnswer({
  old,
  shoot,
  cloudProfile: parent,
  namespacedCloudProfile,
  gate,
}: ShootRequest): ShootJudgement {
  const cloudProfile = namespacedCloudProfile
    ? mergeCloudProfile(parent, namespacedCloudProfile)
    : parent;
  return judgeShoot(
    { old, shoot, cloudProfile },
    { now: new Date(), causes: 'first', featureGates: { InPlaceNodeUpdates: gate } },
  );
}

/**
 * Our errors if the request also changed a label. An update that changes nothing is not checked
 * against the profile.
 */
function errorsIfChanged(request: ShootRequest): readonly string[] {
  const shoot = structuredClone(request.shoot);
  objectAt(shoot, 'metadata', 'labels')['changed'] = 'true';
  return written(ourAnswer({ ...request, shoot }).errors);
}

/** Between validation and admission, the server drops two settings that only repeat a default. */
function canonicalSpec(given: object): Json {
  const spec = structuredClone(given) as Json;
  const apiServer = objectAt(spec, 'kubernetes', 'kubeAPIServer');
  if (apiServer['enableAnonymousAuthentication'] === false) {
    delete apiServer['enableAnonymousAuthentication'];
  }
  if (semanticallyEqual(spec['addons'], { kubernetesDashboard: { enabled: false } })) {
    delete spec['addons'];
  }
  return spec;
}

function compareShoots(about: string, ours: unknown, theirs: unknown): Verdict {
  const left = completedFields(ours);
  const right = completedFields(theirs);
  const onlyOurs = left.filter((each) => !right.includes(each));
  const onlyTheirs = right.filter((each) => !left.includes(each));
  return onlyOurs.length + onlyTheirs.length === 0
    ? same(about, 'allowed, and completed alike')
    : different(about, onlyOurs, onlyTheirs);
}

/**
 * Both sides must store the same fields, or refuse in the same step with errors of the same types
 * at the same fields.
 */
export function judgeRequest(
  { request }: { readonly request: ShootRequest },
  { answer, panic }: Envelope<ServerResponse>,
): readonly Verdict[] {
  const about = request.old ? 'update' : 'creation';
  const judgement = ourAnswer(request);
  if (judgement.allowed && answer?.shoot) {
    return [compareShoots(about, judgement.shoot, answer.shoot)];
  }

  const ours: Refusal = {
    step: judgement.refusedBy && steps[judgement.refusedBy],
    errors: written(judgement.errors),
  };
  const causes = causesOf(answer ?? {});
  const theirs: Refusal = { step: answer?.step, errors: written(causes) };
  if (answer && JSON.stringify(ours) === JSON.stringify(theirs)) {
    const rules = new Set(judgement.errors.map(({ rule }) => rule));
    return [
      same(about, `refused by ${ours.step}`),
      ...[...rules].map((rule) => same('rules reached', rule)),
    ];
  }
  const hasSameSpec = semanticallyEqual(canonicalSpec(judgement.shoot.spec), judgement.old?.spec);
  const difference = {
    request,
    hasSameSpec,
    completed: judgement.shoot as unknown as Json,
    errorsIfChanged: () => errorsIfChanged(request),
    ours,
    theirs,
    causes,
  };
  const mark = answer ? explainRefusal(difference) : explainCrash(difference);
  return [
    mark === undefined
      ? different(about, ours, panic ?? { ...theirs, message: answer?.status?.message })
      : explained(about, mark),
  ];
}
