// Reads what the objects of Flux and Argo CD do to the files that they apply.
import { basename } from 'node:path';
import { isRecord } from '@gardener-inplace/api/internal';
import type { FileObject } from '../files/file-object.js';
import { stringAt } from '../validation/identity.js';

type Fields = Readonly<Record<string, unknown>>;

/** One source of an object of Flux or Argo CD. */
export interface Delivery {
  /** The folder that it applies. Undefined for a chart. */
  readonly path: string | undefined;
  /** Where that path begins. An artifact may be built from any folder. */
  readonly from: 'root' | 'anyFolder' | 'ownFolder';
  /** What it does to the objects, in the form of a kustomization. */
  readonly fields: Fields;
  /** Whether it leaves out subfolders, unless the folder has a kustomization. */
  readonly isFlat?: boolean;
  /** Argo CD's `include` and `exclude` globs. We only check whether they change. */
  readonly filter?: string;
  /** The command that prints the objects as they are applied. */
  readonly command: string;
}

const fluxFields = [
  'patches',
  'patchesStrategicMerge',
  'patchesJson6902',
  'components',
  'targetNamespace',
  'namePrefix',
  'nameSuffix',
  'commonMetadata',
  'postBuild',
];

/** Returns an empty list for an object of any other kind. */
export function listDeliveries(object: FileObject['value'], file: string): readonly Delivery[] {
  // Argo CD merges such a file into the source of the Application that applies its folder.
  if (basename(file).startsWith('.argocd-source')) {
    return listArgoSources({ source: { ...object, path: '.' } }, 'ownFolder');
  }

  const [group] = stringAt(object, 'apiVersion').split('/');
  const spec = fieldsAt(object, 'spec');
  switch (`${stringAt(object, 'kind')}.${group}`) {
    case 'Kustomization.kustomize.toolkit.fluxcd.io': {
      const fields = Object.fromEntries(fluxFields.map((name) => [name, spec[name]]));
      const isInGit = ['GitRepository', ''].includes(stringAt(spec, 'sourceRef', 'kind'));
      const from = isInGit ? 'root' : 'anyFolder';
      return [{ path: stringAt(spec, 'path'), from, fields, command: 'flux build kustomization' }];
    }
    case 'HelmRelease.helm.toolkit.fluxcd.io': {
      const fields = { values: spec['values'], postRenderers: spec['postRenderers'] };
      return [{ path: undefined, from: 'root', fields, command: 'helm template' }];
    }
    case 'Application.argoproj.io':
      return listArgoSources(spec);
    case 'ApplicationSet.argoproj.io':
      return listArgoSources(fieldsAt(fieldsAt(spec, 'template'), 'spec'));
    default:
      return [];
  }
}

function listArgoSources(spec: Fields, from: Delivery['from'] = 'root'): readonly Delivery[] {
  const sources = [spec['source'], spec['sources']].flat().filter(isRecord);
  return sources.flatMap((source) => {
    const command = 'argocd app manifests';
    const ofChart = { path: undefined, from, fields: { helm: source['helm'] }, command };
    if (typeof source['path'] !== 'string') return [ofChart];

    // An ApplicationSet fills in the path, which may then be any folder below the fixed part.
    const path = source['path'].replace(/[^/]{0,200}\{\{.*/s, '');
    const fields = { ...fieldsAt(source, 'kustomize'), plugin: source['plugin'] };
    const directory = fieldsAt(source, 'directory');
    const isPlain = from === 'root' && path === source['path'] && source['plugin'] === undefined;
    const isFlat = isPlain && directory['recurse'] !== true;
    const ofFolder = { path, from, fields, isFlat, filter: describeFilter(directory), command };
    return [ofFolder, ...(source['helm'] === undefined ? [] : [ofChart])];
  });
}

function describeFilter(directory: Fields): string {
  const patterns = ['include', 'exclude'].map((name) => [name, stringAt(directory, name)]);
  return patterns.filter(([, pattern]) => pattern !== '').join();
}

const fieldsAt = (object: Fields, name: string): Fields =>
  isRecord(object[name]) ? object[name] : {};
