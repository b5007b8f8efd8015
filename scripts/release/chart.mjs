// The chart as it is published. It knows its image and the repository's address, which the one in
// the repository does not.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { inRoot } from '../stages/root.mjs';
import { withAbsoluteLinks, withAbsoluteRunbooks } from './address.mjs';
import { product } from './settings.mjs';
import { chartFolder } from './versions.mjs';

/**
 * @param {string} folder a new one
 * @param {import('./settings.mjs').Settings & { commit: string, digest: string }} release with the
 *   digest of the image
 */
export const writePublishedChart = (
  folder,
  { repository, source, image, charts, commit, digest },
) => {
  cpSync(inRoot(chartFolder), folder, { recursive: true });
  cpSync(inRoot('LICENSE'), join(folder, 'LICENSE'));
  /** @type {(name: string, change: (text: string) => string) => void} */
  const rewrite = (name, change) =>
    writeFileSync(join(folder, name), change(readFileSync(join(folder, name), 'utf8')));
  const chart = parse(readFileSync(join(folder, 'Chart.yaml'), 'utf8'));
  // Annotations and not values, because `helm upgrade --reuse-values` would keep the image of the
  // old chart.
  const annotations = {
    ...chart.annotations,
    'inplace.gardener.cloud/image-repository': image,
    'inplace.gardener.cloud/image-digest': digest,
    'artifacthub.io/images': stringify([
      {
        name: product,
        image: `${image}:${chart.appVersion}`,
        platforms: ['linux/amd64', 'linux/arm64'],
      },
    ]),
  };
  const address = {
    home: `${source}/tree/${commit}`,
    sources: [source],
    maintainers: [{ name: `The ${product} maintainers`, url: `${source}/issues` }],
  };
  rewrite('Chart.yaml', () => stringify({ ...chart, ...address, annotations }));
  rewrite('files/alerts.generated.yaml', (text) =>
    withAbsoluteRunbooks(text, { repository, commit }),
  );
  rewrite('README.md', (text) =>
    withAbsoluteLinks(text, { repository, commit, directory: chartFolder }).replaceAll(
      'oci://REGISTRY/charts',
      `oci://${charts}`,
    ),
  );
};
