import type { LabelSelector, Pod } from '@gardener-inplace/api';
import { matches } from '@gardener-inplace/api/helpers';

const word = String.raw`[A-Za-z\d](?:[\w.-]{0,61}[A-Za-z\d])?`;
const key = String.raw`(?:[a-z\d.-]{1,253}/)?${word}`;
const termPattern = new RegExp(
  String.raw`^(?:! *(${key})|(${key})(?: *(!=|==?) *(${word})?| +(in|notin) *\( *(${word}(?: *, *${word})*) *\))?)$`,
);

/**
 * Reads a selector as kubectl does, such as `app!=etcd,tier in (web,api)`, but without `<` and `>`.
 * Undefined if it is malformed.
 */
export function parsePodSelector(text: string): LabelSelector | undefined {
  const terms =
    text.length > 2000
      ? [null]
      : text.split(/,(?![^()]*\))/).map((each) => termPattern.exec(each.trim()));
  if (!terms.every((each) => each !== null)) return undefined;
  return {
    matchExpressions: terms.map(
      ([, absent, name = '', sign, value = '', operator = sign, values = value]) => {
        if (operator === undefined) {
          return absent === undefined
            ? { key: name, operator: 'Exists' }
            : { key: absent, operator: 'DoesNotExist' };
        }
        return {
          key: name,
          operator: operator === '!=' || operator === 'notin' ? 'NotIn' : 'In',
          values: values.split(/ *, */),
        };
      },
    ),
  };
}

/** The pods that `drainPodSelector` leaves to a drain. */
export function selectedPods(pods: readonly Pod[], text: string | undefined): readonly Pod[] {
  if (text === undefined) return pods;
  const selector = parsePodSelector(text);
  if (selector === undefined) throw new TypeError(`${JSON.stringify(text)} is not a pod selector.`);
  return text === 'none'
    ? []
    : pods.filter(({ metadata }) => matches(selector, metadata?.labels ?? {}));
}
