// Compares the page of codes with the sources. Every upper-case string counts as a code, so that no
// way of reporting one is overlooked.
import { type Source, withoutComments } from './package-sources.js';

const notCodes = {
  signals: 'SIGHUP SIGINT SIGKILL SIGTERM',
  errorsOfNodeJs:
    'EACCES ECONNRESET EDQUOT EEXIST EINVAL ENAMETOOLONG ENOENT ENOSPC ENOTDIR ENOTEMPTY EPERM EPIPE EROFS ERR_FS_EISDIR ERR_OSSL ERR_PARSE_ARGS',
  protocols:
    'ADDED BOOKMARK CONNECT CREATE DELETE DELETED ERROR FALSE HEAD IPVS MODIFIED NFKC NULL PATCH POST TRUE UPDATE',
  variables: `AGENT_CONFIG HOME HTTPS_PROXY HTTP_PROXY INPLACE_ INPLACE_ATTEMPT KUBECONFIG KUBERNETES_SERVICE_HOST KUBERNETES_SERVICE_PORT
    KUBERNETES_VERSION NODE NODE_EXTRA_CA_CERTS NODE_NAME NODE_OPTIONS NO_PROXY OTHERS_AWAY OUTCOME PATH POOL PRETTY_NAME REQUEST_METHOD
    SSL_CERT_DIR SSL_CERT_FILE TARGET TEXT VERSION_ID WHEN`,
  placeholders:
    'COMMAND CONTEXT DURATION FILE FORMAT IMAGE MINUTES NAME NAMESPACE ORDER PORT PROFILE SHOOT SIZE USER VERSION WINDOW ZONE',
  columns: `AFTER ALLOWED BECAUSE BEFORE CHANGES CODE COMPONENT COUNT DECISION DETAIL DRAINS EFFECT FEATURES GAINS HELP KERNEL KUBELET KUBERNETES
    LIMIT LOSES MACHINE NEXT NODES NOTE OBJECT PHASE POOLS PROJECT REASON SHOOTS STATE STEP STRATEGY UPDATED WAVE WRITES`,
  partsOfCodes: 'APPLY PREPARE',
  algorithms: 'ECDSA MLDSA44 MLDSA65 MLDSA87',
};

const ignored = new Set(Object.values(notCodes).flatMap((words) => words.split(/\s+/)));

/**
 * A whole string, the start of a message such as `CODE: cause`, or a reason of the Kubernetes
 * client.
 */
const codePattern =
  /(?<=['"`])[A-Z][A-Z\d_]{3,}(?=: )|(?<=')(?:[A-Z][A-Z\d_]{3,}|Client[A-Z]\w+)(?=')/g;

/** The codes that the sources have and the page lacks, and the reverse. */
export function codeProblems(listed: ReadonlySet<string>, sources: readonly Source[]): string[] {
  const files = sources.map(({ path, text }) => ({ path, text: withoutComments(text) }));
  const missing = files.flatMap(({ path, text }) =>
    [...new Set(text.match(codePattern))]
      .filter((code) => !listed.has(code) && !ignored.has(code))
      .map(
        (code) =>
          `packages/${path}: ${code} is missing from docs/reference/codes.md. See tools/generators/README.md.`,
      ),
  );
  // A code is a string, the start of a message, or the key of a table.
  const existing = new Set(
    files.flatMap(({ text }) => text.match(/(?<=')[\w-]+(?=')|\b[A-Z][A-Z\d_]+(?=: )/g) ?? []),
  );
  const gone = [...listed].filter((code) => !existing.has(code));
  return [
    ...missing,
    ...gone.map((code) => `${code} is in no package. Remove it from tools/generators/codes.`),
  ];
}
