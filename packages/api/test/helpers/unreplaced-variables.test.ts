import { describe, expect, it } from '@jest/globals';
import { unreplacedVariables } from '../../src/helpers/unreplaced-variables.js';

describe('a variable that would not be replaced', () => {
  it.each([
    '$NODE_NAME',
    '${NODE_NAME}',
    '$NODE',
    '$node',
    '$INPLACE_NODE',
    '$(node_name)',
    '$( NODE )',
    '{{ .NodeName }}',
    '{node}',
    '%NODE%',
    '{{ $labels.node }}',
    '<NODE_NAME>',
    '${ NODE_NAME }',
    '[[node]]',
    '%24%28NODE_NAME%29',
    '{{ .Node.Name }}',
    '{{ .NodeName | quote }}',
    '<node-name>',
    '$$(NODE_NAME)',
  ])('is named if it is written %s', (spelling) => {
    const detail = `has ${spelling}, which is not replaced; write $(NODE_NAME)`;
    const check = {
      url: `http://a/${spelling}`,
      query: `up{node="${spelling}"}`,
      headers: { a: spelling },
    };
    expect(unreplacedVariables(check)).toEqual(Object.keys(check).map((field) => [field, detail]));
  });

  it.each([
    [{ apply: ['flash', '--to=$TARGET'] }, 'write $(TARGET)'],
    [{ command: ['./check', '${INPLACE_POOL}'] }, 'write $(POOL)'],
    [{ apply: ['sh', '-c', 'flash $(TARGET)'] }, 'write "$TARGET"'],
    [{ upToDate: ['sh', '-c', 'echo $(POOL)'] }, 'write "$POOL"'],
    [{ command: ['sh', '-c', 'echo $(NODE_NAME)'] }, 'write "$NODE_NAME"'],
    [{ upToDate: ['sh', '-c', 'test -e "$NODE"'] }, 'write "$NODE_NAME"'],
    [{ apply: ['env', 'TARGET=${TARGET}', 'flash'] }, 'write $(TARGET)'],
    [{ command: ['kubectl', 'get', 'node', '$node'] }, 'write $(NODE_NAME)'],
    [{ query: 'up{node="(NODE_NAME)"}' }, 'write $(NODE_NAME)'],
    [{ query: 'up{node="NODE_NAME"}' }, 'write $(NODE_NAME)'],
    [{ body: { a: ['${TARGET}'] } }, 'write $(TARGET)'],
    [{ apply: ['flash', '$node_name'] }, 'write $(NODE_NAME)'],
    [{ apply: ['/opt/$(TARGET)/flash'] }, 'make it an argument'],
    [{ apply: ['flash', '$(OUTCOME)'] }, 'only checks and hooks get'],
  ])('is named in %j', (subject, advice) => {
    expect(unreplacedVariables(subject)).toEqual([
      [Object.keys(subject)[0], expect.stringContaining(advice)],
    ]);
  });

  it.each([
    { query: 'up{node="$(NODE_NAME)", pool=~"^$(POOL)$", old="$(NODE)"}' },
    { query: 'label_replace(up, "a", "$1 ${2} $node", "instance", "(?P<node>.*):(.*)")' },
    { url: 'https://a/?$filter=a&$text=b', body: { $schema: 'a', price: '$5' } },
    {
      apply: [
        'sh',
        '-c',
        'v=${KUBERNETES_VERSION#v}; NODE=a; echo "$TARGET" $NODE $(node --version) $(date)',
        'sh',
        '$(TARGET)',
      ],
    },
    { command: ['sh', '-c', 'echo $(NODE) $(POOL) "$INPLACE_NODE"'] },
    { upToDate: ['jq', '--arg', 'node', '$(NODE_NAME)', '.[$node]', '--format={{.Target}}'] },
    {
      command: [
        'ssh',
        '$(NODE)',
        'for POOL in $(ceph osd pool ls); do ceph osd pool set $POOL; done',
      ],
    },
    { body: { query: 'mutation($node: String!) { a(node: $node) }' } },
    { command: ['watch', './check "$INPLACE_NODE"'] },
    { command: ['sh', '-c', '. ./env.sh; echo $NODE'] },
    { command: ['sh', '-c', 'while read -r a NODE; do echo $NODE; done'] },
    { command: ['sh', '-c', 'echo ${NODE:-$INPLACE_NODE}'] },
    { command: ['kubectl', '-o', 'go-template={{range $node := .items}}{{$node.spec}}{{end}}'] },
    { query: 'ready<target or up{kind="NODE", a="(POOL|DISK)"}' },
    { target: '$NODE_NAME' },
  ])('is not found in %j', (subject) => {
    expect(unreplacedVariables(subject)).toEqual([]);
  });
});

describe('a variable of another tool', () => {
  it.each([
    '$NODE_ID',
    '${NODE_ID}',
    '$(NODE_ID)',
    '$node_id',
    '$HOSTNAME',
    '$instance',
    '{{ .NodeID }}',
    '%24%7BNODE_ID%7D',
  ])('is taken for the node if it is written %s', (spelling) => {
    const detail = `has ${spelling}, which is not replaced; write $(NODE_NAME)`;
    const check = {
      url: `http://a/${spelling}`,
      query: `count(up{node="${spelling}"})`,
      headers: { a: spelling },
    };
    expect(unreplacedVariables(check)).toEqual(Object.keys(check).map((field) => [field, detail]));
  });

  it.each([
    [
      { query: 'up{cluster="$cluster"}' },
      'has $cluster, which is unknown; write its value, or [$] in a pattern',
    ],
    [
      { query: 'up{node="$(NODE_NAME)", zone="eu${ZONE}"}' },
      'has ${ZONE}, which is unknown; write its value, or [$] in a pattern',
    ],
    [
      { query: 'up{node=~"^ip$NODE_ID$"}' },
      'has $NODE_ID, which is not replaced; write $(NODE_NAME)',
    ],
    [
      { url: 'http://a/?rack=$RACK' },
      'has $RACK, which is unknown; write its value, or %24 for a $',
    ],
    [
      { headers: { 'X-Scope-OrgID': '${tenant}' } },
      'has ${tenant}, which is unknown; write its value',
    ],
    [{ body: { silence: '$NODE_ID' } }, 'has $NODE_ID, which is not replaced; write $(NODE_NAME)'],
    [
      { command: ['./idle', '--node=$NODE_ID'] },
      'has $NODE_ID, which is not replaced; write $(NODE_NAME)',
    ],
  ])('is named in %j', (subject, detail) => {
    const problems = unreplacedVariables(subject).map((problem) => problem.slice(0, 2));
    expect(problems).toEqual([[Object.keys(subject)[0], detail]]);
  });

  it('is left out of the redacted detail if it is unknown', () => {
    expect(unreplacedVariables({ url: 'https://a/$HIDDEN' })).toEqual([
      [
        'url',
        'has $HIDDEN, which is unknown; write its value, or %24 for a $',
        'has a variable, which is unknown; write its value, or %24 for a $',
      ],
    ]);
  });

  it.each([
    { query: 'up{job=~"^(a|b)$", pod=~"a$|b$", node=~"$(NODE_NAME)$"}' },
    {
      query:
        'label_replace(up, "a", "$1_x ${1}y $HOST ${port}", "instance", "(?P<HOST>.*):(?<port>.*)")',
    },
    {
      query:
        'windows_service_state{name="MSSQL$SQLEXPRESS", class="Outer$Host", lambda="Outer$$Lambda", volume="C$"}',
    },
    { query: 'up{topic=~"[$]SYS/.*|\\\\$JS"}' },
    { url: 'https://a/$metadata/%24LATEST?$filter=a&$top=1', headers: { a: 'k$EY' } },
    { body: { text: 'costs $USD 5, see $HOME' } },
    { url: 'https://a/$NODE_ID', notification: true },
    { command: ['sh', '-c', 'NODE_ID=$NODE_NAME; echo $NODE_ID $HOME $HOSTNAME'] },
    { command: ['awk', '$NF', 'file'] },
    { command: ['ssh', '$(NODE_NAME)', 'test', '-n', '$HOSTNAME'] },
    { apply: ['envsubst', '$HOSTNAME'] },
  ])('is not found in %j', (subject) => {
    expect(unreplacedVariables(subject)).toEqual([]);
  });
});
