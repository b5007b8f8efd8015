import { isRecord } from '../../record.js';
import { unusableConfig } from '../error.js';

interface Kind {
  readonly is: (value: unknown) => boolean;
  readonly name: string;
}

const isString = (value: unknown): boolean => typeof value === 'string';
const text: Kind = { is: isString, name: 'a string' };
const truth: Kind = { is: (value) => typeof value === 'boolean', name: 'true or false' };
const isStringList = (value: unknown): boolean => Array.isArray(value) && value.every(isString);
const texts: Kind = { is: isStringList, name: 'a list of strings' };
const listsByName: Kind = {
  is: (value) => isRecord(value) && Object.values(value).every(isStringList),
  name: 'a map of string lists',
};
const object: Kind = { is: isRecord, name: 'an object' };

const clusterFields: Readonly<Record<string, Kind>> = {
  server: text,
  'certificate-authority': text,
  'certificate-authority-data': text,
  'insecure-skip-tls-verify': truth,
  'tls-server-name': text,
  'proxy-url': text,
  'disable-compression': truth,
  extensions: {
    is: (value) => Array.isArray(value) && value.every(isRecord),
    name: 'a list of objects',
  },
};

const userFields: Readonly<Record<string, Kind>> = {
  token: text,
  tokenFile: text,
  'client-certificate': text,
  'client-certificate-data': text,
  'client-key': text,
  'client-key-data': text,
  username: text,
  password: text,
  as: text,
  'as-uid': text,
  'as-groups': texts,
  'as-user-extra': listsByName,
  exec: object,
  'auth-provider': object,
};

/** A variable without a value is empty, as in kubectl. */
const isVariable = (entry: unknown): boolean =>
  isRecord(entry) &&
  isString(entry['name']) &&
  entry['name'] !== '' &&
  isString(entry['value'] ?? '');
const pluginFields: Readonly<Record<string, Kind>> = {
  apiVersion: text,
  command: text,
  args: texts,
  env: {
    is: (value) => Array.isArray(value) && value.every(isVariable),
    name: 'a list of names and values',
  },
  provideClusterInfo: truth,
  interactiveMode: {
    is: (value) => value === 'Never' || value === 'IfAvailable' || value === 'Always',
    name: 'Never, IfAvailable or Always',
  },
  installHint: text,
};

/** What a field holds is never quoted: it may be a credential. */
const check = (what: string, entry: object, fields: Readonly<Record<string, Kind>>): void => {
  for (const [field, value] of Object.entries(entry)) {
    const kind = Object.hasOwn(fields, field) ? fields[field] : undefined;
    if (kind === undefined || value === undefined || value === null || kind.is(value)) continue;
    throw unusableConfig(`${field} of the kubeconfig's ${what} is not ${kind.name}`);
  }
};

/**
 * Rejects a context, cluster or user with a field of the wrong type, which would otherwise fail
 * every request or silently drop a credential.
 */
export const checkTarget = ({
  context,
  cluster,
  user,
}: Readonly<Record<'context' | 'cluster' | 'user', object>>): void => {
  check('context', context, { namespace: text });
  check('cluster', cluster, clusterFields);
  check('user', user, userFields);
  const given = user as Readonly<Record<string, object | string | undefined>>;
  const [stray] = given['as']
    ? []
    : ['as-uid', 'as-groups', 'as-user-extra'].filter(
        (field) => Object.keys(given[field] ?? {}).length > 0,
      );
  if (stray !== undefined) {
    throw unusableConfig(`${stray} of the kubeconfig's user needs the field "as"`);
  }
  check('exec', (user as { readonly exec?: object | null }).exec ?? {}, pluginFields);
};
