// Defines the schemas of a policy's checks and hooks. `npm run generate` loads this file, so it
// imports values only from its own folder.
import { duration, enumValue, flag, listValue, matching, type Value } from './values.js';

/** A policy has at most this many checks, and as many hooks. */
export const maximumActions = 10;

/** The fields that both checks and hooks have. */
const sharedFields = {
  name: described(
    matching('^[A-Za-z0-9][\\w.-]{0,62}$', 'a name of up to 63 letters, digits, dots and dashes'),
    'The name that is shown in reports.',
  ),
  when: described(
    enumValue('before', 'after', 'both'),
    'Whether it runs before the update of a node, after it, or both. Default: `both`.',
  ),
  url: described(
    matching(
      '^https?://[^\\s/?#@\\\\]{1,300}([/?]\\S{0,2000})?$',
      'an http or https address without user and password',
    ),
    'The address to request. Variables such as `$(NODE_NAME)` are replaced. Redirects are not followed, and a response may have at most 1 MiB. A check fails if a cache has answered. Default: the key `url` of the Secret.',
  ),
  headers: {
    type: 'object',
    maxProperties: 20,
    additionalProperties: matching('^[ -~]{0,1000}$', 'a string of printable ASCII').schema,
    title: 'a map of at most 20 headers',
    description: 'More headers of the request. Credentials belong in `secret`.',
  },
  command: {
    ...listValue(100, 'strings', matching('^[^\\0]{1,10000}$', 'a non-empty string')).schema,
    minItems: 1,
    title: 'a program and its arguments as a list, such as [ceph, health]',
    description:
      'Runs instead of a request, without a shell, and only under `kubectl inplace roll`. It gets the directory and environment of `roll`, and no standard input. Its process group is killed when it exits, times out or is interrupted, but survives a `kill -9` of `roll`.',
  },
  secret: described(
    matching('^[a-z0-9-]{1,63}/[a-z0-9][a-z0-9.-]{0,252}$', 'a Secret as namespace/name'),
    "The Secret with the request's credentials, which is read for every call. A token or password needs HTTPS, except on localhost. Without `ca.crt`, the server's certificate is verified against the authorities of Node.js and `NODE_EXTRA_CA_CERTS`.",
  ),
  secretDirectory: described(
    matching('^[^\\0]{1,1000}$', 'a path'),
    'A directory with one file for each key of such a Secret. Add the volume to the Deployment yourself.',
  ),
  timeout: described(
    duration,
    'How long it may take: at most `2m` for a check and `30m` for a hook. Default: `10s`.',
  ),
};

export const hookList = actionList('Hook', {
  ...sharedFields,
  notification: described(
    flag,
    'If true, the rollout does not wait for the hook. The hook is tried at least four times, and a failure is reported as an Event. Messages that still wait are lost if the controller crashes. One extra message, with the outcome `failed`, is sent when a failing workload needs manual action.',
  ),
  body: {
    type: 'object',
    title: 'an object such as { text: $(TEXT) }',
    description:
      'The JSON to send. Variables are replaced in its strings. Under keys that chats display, such as `text` or `blocks`, the value of a variable cannot mention anyone or hide a link behind a label.',
  },
});

export const checkList = actionList('Check', {
  ...sharedFields,
  query: described(
    matching('^\\s{0,100}\\S[^]{0,4000}$', 'a PromQL query'),
    'The check passes if the result is empty. `url` is then the address of Prometheus. A partial result fails the check, as does a warning other than a `PromQL info`.',
  ),
});

/** Returns the schema of a value with a description for editors. */
function described({ schema }: Value, description: string): object {
  return { ...schema, description };
}

function actionList(type: 'Check' | 'Hook', properties: object): Value {
  return listValue(maximumActions, `${type.toLowerCase()}s`, {
    type,
    schema: {
      type: 'object',
      title: 'an object with a name, and a url or a command',
      additionalProperties: false,
      required: ['name'],
      properties,
    },
  });
}
