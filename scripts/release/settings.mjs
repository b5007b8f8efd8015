// Where a release goes. No file names the project's addresses: they are two variables, and this is
// the one place that reads them.
//
// GitHub sets GITHUB_REPOSITORY. The workflow takes RELEASE_REGISTRY from the repository's variable
// of that name. For a registry other than GitHub's, also give the environment `registry` the
// variable REGISTRY_USERNAME and the secret REGISTRY_PASSWORD.

/**
 * @typedef {object} Settings
 * @property {string} repository `OWNER/NAME` on GitHub
 * @property {string} source its URL
 * @property {string} registry the host of the OCI registry
 * @property {boolean} isPlainHttp only a registry on loopback may do without TLS
 * @property {string} image without a tag
 * @property {string} charts where Helm pushes; it appends the chart's name
 */

/** The name of the image and of the chart. */
export const product = 'gardener-inplace';

/**
 * @param {Readonly<Record<string, string | undefined>>} env
 * @returns {Settings}
 * @throws Error that says what to set
 */
export const readSettings = ({ GITHUB_REPOSITORY: repository = '', RELEASE_REGISTRY: given }) => {
  if (!/^[\w-]+\/[\w.-]+(?<!\.git|\.)$/.test(repository)) {
    throw new Error('Set GITHUB_REPOSITORY to OWNER/NAME: all that is published links to it.');
  }
  const namespace = given || `ghcr.io/${repository.split('/')[0]?.toLowerCase()}`;
  // Without a dot or a port in the first part, clients would take it for a user of Docker Hub.
  const registry = /^([a-z0-9-]+(?:\.[a-z0-9.-]+(?::\d+)?|:\d+))(?:\/[a-z0-9][a-z0-9._-]*)*$/.exec(
    namespace,
  )?.[1];
  if (registry === undefined) {
    throw new Error(
      `Set RELEASE_REGISTRY to HOST/PATH in lower case, such as registry.example/team, not to "${namespace}".`,
    );
  }
  return {
    repository,
    source: `https://github.com/${repository}`,
    registry,
    isPlainHttp: /^(?:127\.0\.0\.1|localhost):\d+$/.test(registry),
    image: `${namespace}/${product}`,
    charts: `${namespace}/charts`,
  };
};
