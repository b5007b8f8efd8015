import { dump } from 'js-yaml';

/** A kubeconfig with one cluster; `certificateAuthority` is PEM text. */
export function kubeconfigFor(server: string, certificateAuthority: string | undefined): string {
  const name = 'test-cluster';
  const authority = certificateAuthority && {
    'certificate-authority-data': Buffer.from(certificateAuthority).toString('base64'),
  };
  // @kubernetes/client-node refuses plain HTTP without this setting.
  const plain = server.startsWith('http://') && { 'insecure-skip-tls-verify': true };
  return dump({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': name,
    clusters: [{ name, cluster: { server, ...authority, ...plain } }],
    users: [{ name, user: { token: 'test-cluster' } }],
    contexts: [{ name, context: { cluster: name, user: name, namespace: 'default' } }],
  });
}
