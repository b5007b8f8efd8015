import { Buffer, isUtf8 } from 'node:buffer';
import type { IncomingHttpHeaders } from 'node:http';

/**
 * `299 - "text" "date"`, with quotes and backslashes escaped; several warnings share one header,
 * separated by commas.
 */
const warning = /\d{3}\s+\S+\s+"((?:[^"\\]|\\.)*)"/g;

/** The strings of an answer's Warning headers. */
export const parseWarnings = (headers: IncomingHttpHeaders): readonly string[] => {
  const header: unknown = headers['warning'];
  const text = Array.isArray(header) ? header.join(', ') : header;
  if (typeof text !== 'string') return [];
  return [...text.matchAll(warning)].map((match) =>
    decodeHeaderValue((match[1] ?? '').replace(/\\(.)/g, '$1')),
  );
};

/** API servers write UTF-8, and Node reads every byte of a header as one character. */
const decodeHeaderValue = (text: string): string => {
  const bytes = Buffer.from(text, 'latin1');
  return isUtf8(bytes) ? bytes.toString('utf8') : text;
};
