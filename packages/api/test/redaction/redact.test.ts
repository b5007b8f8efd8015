import { spawnSync } from 'node:child_process';
import { describe, expect, it } from '@jest/globals';
import { dropCutOffLine, redact, redactMessage } from '../../src/redaction/redact.js';

/** `$S` stands for the secret. */
const leaks: readonly (readonly [text: string, cleaned: string])[] = [
  // Addresses
  ['GET https://me:$S@example.com/os: 403', 'GET https://example.com: 403'],
  ['Get "https://example.com:8443/os?sig=$S": EOF', 'Get "https://example.com:8443": EOF'],
  ['https://chat.example.com/services/T1/$S answered 404', 'https://chat.example.com answered 404'],
  ['see (https://example.com#$S).', 'see (https://example.com).'],
  ["cannot clone 'ssh://$S@[::1]:22/os'", "cannot clone 'ssh://[::1]:22'"],
  ['HTTPS://me:$S@example.com', 'HTTPS://example.com'],
  ['socks5://me:a b"$S@proxy:1080 refused', 'socks5://proxy:1080 refused'],
  ['http://me:12/$S@bmc/redfish', 'http://[redacted]'],
  ['http://me:a@b/$S@bmc/redfish', 'http://[redacted]'],
  ['http://me:$S', 'http://[redacted]'],
  ['https://example.com/?user=me@$S', 'https://example.com'],
  [
    '{"url":"https:\\/\\/example.com\\/$S","status":500}',
    '{"url":"https://example.com","status":500}',
  ],
  ['docker://me:$S@example.com/os:1', 'docker://example.com'],
  ['dial me:$S@db.example.com:5432 failed', 'dial db.example.com:5432 failed'],
  ['POST /update?key=$S&a=1 failed', 'POST /update failed'],
  ['Failed to parse URL from chat.example.com/$S', 'Failed to parse URL from [redacted]'],

  // Command lines
  ['Command failed: ipmitool -H bmc -P $S hpm', 'ipmitool failed'],
  ['step 2: Command failed: /opt/flash $S\nno space', 'step 2: /opt/flash failed\nno space'],
  ['Command failed: A=$S flash', 'a command failed'],
  ['Command failed with exit code 2: flash $S', 'flash failed with exit code 2'],
  ['Command timed out after 50 milliseconds: flash $S', 'flash timed out after 50 milliseconds'],
  [
    'Command was killed with SIGKILL (Forced termination): flash $S',
    'flash was killed with SIGKILL (Forced termination)',
  ],
  [
    "Command '['flash', '$S']' returned non-zero exit status 2.",
    'flash returned non-zero exit status 2',
  ],
  ['spawn flash $S ENOENT', 'spawn flash ENOENT'],
  ['ipmitool -P $S hpm: exit 1', 'ipmitool -P [redacted] hpm: exit 1'],
  ['curl -u me:$S failed', 'curl -u [redacted] failed'],
  ['ctr --user me:$S pull', 'ctr --user [redacted] pull'],
  ['mysql -p$S failed', 'mysql -p[redacted] failed'],
  ["flash --bmc-password 'a $S' now", 'flash --bmc-password [redacted] now'],
  ['flash --token=$S now', 'flash --token=[redacted] now'],
  ['Command failed: echo it is on; flash $S', 'echo failed'],
  ['Command failed: timeout 9 flash $S', 'timeout failed'],
  ['Command failed: systemctl is-active $S', 'systemctl failed'],
  ['{"code":1,"cmd":"flash \\"a\\" $S","a":1}', '{"code":1,"cmd":"flash","a":1}'],
  ['{"command":"A=$S b","escapedCommand":"b $S"}', '{"command":"[redacted]","escapedCommand":"b"}'],
  ['{"spawnargs":["a]","$S"],"a":1}', '{"spawnargs":[redacted],"a":1}'],
  ["{ cmd: 'flash $S', spawnargs: [\n  '$S'\n] }", "{ cmd: 'flash', spawnargs: [redacted] }"],
  ['"{\\"cmd\\":\\"flash $S\\"}"', '"{\\"cmd\\":\\"flash\\"}"'],
  ['{"cmd":"flash $S', '{"cmd":"flash"'],

  // Headers, variables and keys
  ['Cookie: sid="$S"; b="$S"', 'Cookie: [redacted]'],
  ['Authorization: Digest username="a", response="$S"', 'Authorization: [redacted]'],
  ['sent Digest nc=1, response="$S"', 'sent Digest nc=1, response=[redacted]'],
  ['{"cookie":"a=","token":"$S"}', '{"cookie":"[redacted]","token":[redacted]}'],
  ['token=$S + 1', 'token=[redacted] + 1'],
  ['X-Auth-Key: $S', 'X-Auth-Key: [redacted]'],
  ['X-Functions-Key: $S', 'X-Functions-Key: [redacted]'],
  ['Ocp-Apim-Subscription-Key: $S', 'Ocp-Apim-Subscription-Key: [redacted]'],
  ['password:  $S', 'password:  [redacted]'],
  ['password:\t$S', 'password:\t[redacted]'],
  ['Password   : $S', 'Password   : [redacted]'],
  ['{"password" : "$S"}', '{"password" : [redacted]}'],
  ["['x-auth-token', '$S']", "['x-auth-token', [redacted]]"],
  ['login failed with password: calvin', 'login failed with password: [redacted]'],
  ['cannot use secret: $S', 'cannot use secret: [redacted]'],
  ['ipmitool -P 12345 failed', 'ipmitool -P [redacted] failed'],
  ['> Authorization: Basic $S\r\n< HTTP/2 401', '> Authorization: [redacted]\r\n< HTTP/2 401'],
  ['Set-Cookie: a=1; id=$S', 'Set-Cookie: [redacted]'],
  ['sent X-Auth-Token: $S', 'sent X-Auth-Token: [redacted]'],
  ["{ authorization: 'Bearer $S', a: 1 }", "{ authorization: '[redacted]', a: 1 }"],
  ['refused Bearer $S', 'refused Bearer [redacted]'],
  [
    'Headers.append: "a\n$S" is an invalid header value.',
    'Headers.append: [redacted] is an invalid header value.',
  ],
  ['AWS_SECRET_ACCESS_KEY=$S\nHOME=/root', 'AWS_SECRET_ACCESS_KEY=[redacted]\nHOME=/root'],
  ['{"Password":"a \\" $S","code":7}', '{"Password":[redacted],"code":7}'],
  ['  password: $S', '  password: [redacted]'],
  ['invalid token: $S', 'invalid token: [redacted]'],
  ['the password $S is wrong', 'the password [redacted] is wrong'],
  ['\u001B[1mtoken\u001B[0m=$S', 'token=[redacted]'],
  ['-----BEGIN EC PRIVATE KEY-----\n$S\n-----END EC PRIVATE KEY-----\nbad', '[redacted]\nbad'],
  ['-----BEGIN PRIVATE KEY-----\n$S', '[redacted]'],

  // Traces
  ['+ A=me\n$S\n+ false\nbusy', '[trace]\n[trace: false]\nbusy'],
  ['+ export A=me\n$S\n+ false', '[trace: export]\n[trace: false]'],
  ['+ curl -d {\n "pin": ["$S"]\n} $S\nbusy', '[trace: curl]\nbusy'],
  ['+ curl -d [\n$S\n]\nbusy\n+ exit 1', '[trace: curl]\nbusy\n[trace: exit]'],
  ['+ login "a\n$S\n+ false', '[trace: login]\n[trace: false]'],
  ['+ A=$S apt-get\nbusy', '[trace]\nbusy'],
  ['+ flash { $S\nbusy', '[trace: flash]\nbusy'],
  ["+ grep '[' $S\nbusy\n+ exit 1", '[trace: grep]\nbusy\n[trace: exit]'],
  ['+ apt-get install g++ $S\nE: no make', '[trace: apt-get]\nE: no make'],
  ['+ dnf $S\nlibstdc++ conflicts with g++ 12', '[trace: dnf]\nlibstdc++ conflicts with g++ 12'],
  ['+ dnf $S\nneed 5 MB + 20 MB', '[trace: dnf]\nneed 5 MB + 20 MB'],
  ["+ ls the '$S\nls: no '/a'", "[trace: ls]\nls: no '/a'"],
  ["+ login 'a\nb'\\''c\n$S'\nbusy", '[trace: login]\nbusy'],
  ['+ curl\n200++ login $S', '[trace: curl]\n200[trace: login]'],
  ['+ printf wait \nwait + login $S', '[trace: printf]\nwait [trace: login]'],
  ['{"stderr":"+ login $S\\n"}', '{"stderr":"[trace: login]'],
  ['+ a=$S\n+ flash $S\nflash: no space', '[trace]\n[trace: flash]\nflash: no space'],
  ['++ echo $S\n+ exit 3', '[trace: echo]\n[trace: exit]'],
  ["+ a='one\n$S'\nno space", '[trace]\nno space'],
  ["+ echo can't\n+ flash $S\nisn't there", "[trace: echo]\n[trace: flash]\nisn't there"],
  ['+ printf wait\nwait+ flash $S\nbusy', '[trace: printf]\nwait[trace: flash]\nbusy'],
  ['+ + echologin --stdin\n $S\nbusy', '[trace]\nbusy'],
  ['+ echo+  $Slogin\n --stdin\nbusy', '[trace]\nbusy'],
  ['+update.sh:3: flash $S\nbusy', '[trace]\nbusy'],
  ['\u001B[2m+ flash $S', '[trace: flash]'],
  ['sh[12]: + flash $S', 'sh[12]: [trace: flash]'],
  ['+ TOKEN=$S\nthe server refuses $S', '[trace]\nthe server refuses [redacted]'],
];

const secrets = ['c0rrect-h0rse', 'Zm9v_YmFy.9x', '7f3a9c1e5b2d4f60'];
const withSecret = (text: string, secret: string): string => text.replaceAll('$S', secret);

describe('a seeded secret', () => {
  it.each(leaks)('is removed from %j', (text, cleaned) => {
    for (const secret of secrets) expect(redact(withSecret(text, secret))).toBe(cleaned);
  });

  it.each(leaks)('changes nothing when it cleans %j a second time', (_, cleaned) => {
    const line = `exit status 1, output: ${cleaned.replaceAll(/\s+/g, ' ').trim()} ; the cause`;
    expect([redact(cleaned), redact(line)]).toEqual([cleaned, line]);
  });

  it.each([
    ['a JSON Web Token', 'eyJhbGciOiJub25lIn0.eyJzdWIiOiJtZSJ9.c2ln'],
    ['a bootstrap token', 'abc123.0123456789abcdef'],
    ["a forge's token", `glpat-${'x'.repeat(20)}`],
  ])('is known by its form: %s', (_, secret) => {
    expect(redact(`refused ${secret} twice`)).toBe('refused [redacted] twice');
  });

  it.each(['sh', 'bash'])('is not in the trace of a real %s, but the cause is', (shell) => {
    const script = `a=$(echo "$S"); printf wait; true "$a" 'b c'; echo "$a" | tr -d '[:print:]\\n'; echo 'no space'`;
    const env = { PATH: process.env['PATH'], S: 'sword fish' };
    const { stdout } = spawnSync(shell, ['-c', `exec 2>&1; set -x; ${script}`], { env });
    expect(stdout.toString()).toContain('sword fish');
    expect(redact(stdout.toString())).not.toMatch(/sword|fish/);
    expect(redact(stdout.toString())).toMatch(/\nno space\n$/);
  });

  it.each(['sh', 'bash'])('is not in the further lines of a value under %s', (shell) => {
    const script = `a=$S; sh -c 'echo no space' "{\n$S\n}" g++ "the 'quote"`;
    const env = { PATH: process.env['PATH'], S: 'sword\nfish' };
    const { stdout } = spawnSync(shell, ['-c', `exec 2>&1; set -x; ${script}`], { env });
    expect(redact(stdout.toString())).toBe('[trace]\n[trace: sh]\nno space\n');
  });
});

it.each([
  'cannot reach https://bmc-7: connection refused, ask ops@example.com',
  'Command failed: disk is full',
  'Command failed: BMC busy, try again later',
  'Command failed: BMC refused the image',
  'Command failed: device busy, try again later',
  'Command failed: 3 of 4 disks',
  'Command failed: exit status 100',
  'Command failed: timeout waiting for the BMC',
  'rpm -p kernel-6.1.rpm failed: kernel-6.1.rpm is corrupt',
  'ssh -p 2222 failed',
  'cannot read secret: kube-system/bmc',
  'cannot read the password: permission denied',
  'status=503 response="busy"',
  'the BMC of metal-1 is busy; try again at 10:30',
  'Command failed: No such device',
  'Command failed: no space left on device',
  'osStageCommand failed: exit status 3, output: mirror is down',
  'the password has expired',
  'invalid token: expired',
  'failed to fetch anonymous token: unexpected status: 401 Unauthorized',
  'cannot write /var/lib/agent/token: EROFS',
  'secrets "bootstrap-token": not found',
  'Secret gardener-node-agent-a1b2c3 has no key "osc.yaml"',
  'User "system:node:metal-1" cannot get resource "secrets"',
  'flag --token is required',
  'run "journalctl -u kubelet.service" on the node',
  'getty@tty1.service: mkdir -p /opt/bin: read-only file system',
  'registry.example.com:5000/os:1.2@sha256:0123456789abcdef not found',
  'cannot rebase to ostree-image-signed:docker://example.com/os:42',
  'dial unix:///run/containerd/containerd.sock: timeout',
  'connect ECONNREFUSED 127.0.0.1:443',
  'E: libstdc++ needs kernel 6.1+ and 2 + 2 GiB; offset: +3s',
  'network problems: system failure, invalid arguments',
])('%j stays as it is', (text) => {
  expect(redact(text)).toBe(text);
});

it('a message ends with the command that it quotes, because a script has further lines', () => {
  expect(redactMessage('Command failed: sh -c cd /opt\nflash hunter2\nbusy')).toBe('sh failed');
  expect(redactMessage('two\nlines')).toBe('two\nlines');
});

it.each([
  ['ash -P hunter2\nbusy\n', 'busy\n'],
  ['ash -P hunter2\n', ''],
  ['hunter2\rbusy', 'busy'],
  ['xxxx\n', 'xxxx\n'],
])('the cut-off output %j becomes %j', (output, rest) => {
  expect(dropCutOffLine(output)).toBe(rest);
});

// A pattern that takes quadratic time would need many minutes for each of these.
it.each([
  'a',
  ' ',
  '+',
  '+ ',
  "+ '",
  '+ a\n',
  '"',
  '.',
  '-',
  '--a',
  ' -p',
  '/',
  '?a',
  '@',
  'a:',
  ' a:b',
  'a://',
  'a://a:b ',
  'token=',
  'token="',
  'token: ',
  'cookie: ',
  'cookie: a="',
  'response=',
  'x-',
  ' -p a',
  '"cmd":"',
  "cmd: ['",
  'cmd: [ ',
  '+ {\n',
  '+ a\nb+ {\n',
  '+ a\n5 + ',
  'eyJ',
  "Command '",
  'Command failed: ',
  'spawn a ',
  '-----BEGIN PRIVATE KEY',
])('a megabyte of %j is cleaned', (piece) => {
  const text = `${piece.repeat(1_000_000 / piece.length)}\nhttps://example.com/hunter2`;
  expect(redact(text)).not.toContain('hunter2');
});
