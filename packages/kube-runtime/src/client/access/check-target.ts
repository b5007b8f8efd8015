import { isRecord } from '../../record.js';
import { unusableConfig } from '../error.js';

interface FieldType {
  readonly is: (value: unknown) => boolean;
  readonly name: string;
}

const isString = (value: unknown): boolean => typeof value === 'string';
const aString: FieldType = { is: isString, name: 'a string' };
const aBoolean: FieldType = { is: (value) => typeof value === 'boolean', name: 'true or false' };
const isStringList = (value: unknown): boolean => Array.isArray(value) && value.every(isString);
const aStringList: FieldType = { is: isStringList, name: 'a list of strings' };
const aMapOfLists: FieldType = {
  is: (value) => isRecord(value) && Object.values(value).every(isStringList),
  name: 'a map of string lists',
};
const anObject: FieldType = { is: isRecord, name: 'an object' };

const clusterFields: Readonly<Record<string, FieldType>> = {
  server: aString,
  'certificate-authority': aString,
  'certificate-authority-data': aString,
  'insecure-skip-tls-verify': aBoolean,
  'tls-server-name': aString,
  'proxy-url': aString,
  'disable-compression': aBoolean,
  extensions: {
    is: (value) => Array.isArray(value) && value.every(isRecord),
    name: 'a list of objects',
  },
};

const userFields: Readonly<Record<string, FieldType>> = {
  token: aString,
  tokenFile: aString,
  'client-certificate': aString,
  'client-certificate-data': aString,
  'client-key': aString,
  'client-key-data': aString,
  username: aString,
  password: aString,
  as: aString,
  'as-uid': aString,
  'as-groups': aStringList,
  'as-user-extra': aMapOfLists,
  exec: anObject,
  'auth-provider': anObject,
};

/** A variable without a value is empty, as in kubectl. */
const isVariable = (entry: unknown): boolean =>
  isRecord(entry) &&
  isString(entry['name']) &&
  entry['name'] !== '' &&
  isString(entry['value'] ?? '');
const pluginFields: Readonly<Record<string, FieldType>> = {
  apiVersion: aString,
  command: aString,
  args: aStringList,
  env: {
    is: (value) => Array.isArray(value) && value.every(isVariable),
    name: 'a list of names and values',
  },
  provideClusterInfo: aBoolean,
  interactiveMode: {
    is: (value) => value === 'Never' || value === 'IfAvailable' || value === 'Always',
    name: 'Never, IfAvailable or Always',
  },
  installHint: aString,
};

/** What a field holds is never quoted: it may be a credential. */
const check = (what: string, entry: object, fields: Readonly<Record<string, FieldType>>): void => {
  for (const [field, value] of Object.entries(entry)) {
    const type = Object.hasOwn(fields, field) ? fields[field] : undefined;
    if (type === undefined || value === undefined || value === null || type.is(value)) continue;
    throw unusableConfig(`${field} of the kubeconfig's ${what} is not ${type.name}`);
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
  check('context', context, { namespace: aString });
  check('cluster', cluster, clusterFields);
  check('user', user, userFields);
  checkImpersonation(user as Readonly<Record<string, object | string | undefined>>);
  check('exec', (user as { readonly exec?: object | null }).exec ?? {}, pluginFields);
};

function checkImpersonation(user: Readonly<Record<string, object | string | undefined>>): void {
  if (user['as']) return;
  for (const field of ['as-uid', 'as-groups', 'as-user-extra']) {
    const isEmpty = Object.keys(user[field] ?? {}).length === 0;
    if (!isEmpty) throw unusableConfig(`${field} of the kubeconfig's user needs the field "as"`);
  }
}
