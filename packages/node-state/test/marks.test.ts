import { describe, expect, it } from '@jest/globals';
import { marks, type Node } from '@gardener-inplace/api';
import { readMarks } from '../src/marks.js';

describe('the marks of a node', () => {
  it('are none where null stands for what is absent', () => {
    const node = { metadata: { labels: { [marks.candidate]: null }, annotations: { [marks.cordonOwner]: null } } } as unknown as Node;
    const { candidate, cordonOwner } = readMarks(node);
    expect({ candidate, cordonOwner }).toEqual({ candidate: false, cordonOwner: undefined });
  });

  it('are its own, not those of a prototype', () => {
    const labels = Object.create({ [marks.candidate]: 'true', [marks.updateResult]: 'successful' }) as Record<string, string>;
    const node: Node = { metadata: { labels } };
    expect(readMarks(node).candidate).toBe(false);
  });
});
