import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { pipeline } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { clientError } from './error.js';

/** An answer whose head has arrived. */
export interface WireAnswer extends AsyncIterable<Buffer> {
  readonly statusCode?: number | undefined;
  readonly headers: IncomingHttpHeaders;
}

/**
 * Decompresses as the reader asks for more, so every bound on a size counts the decompressed bytes.
 */
export const decompressed = (response: IncomingMessage): WireAnswer => {
  const { statusCode, headers } = response;
  if (headers['content-encoding']?.toLowerCase() !== 'gzip') return response;
  return {
    statusCode,
    headers,
    async *[Symbol.asyncIterator]() {
      try {
        yield* pipeline(response, createGunzip({ chunkSize: 64 * 1024 }), () => undefined);
      } catch (failure) {
        if (!String((failure as { code?: unknown }).code).startsWith('Z_')) throw failure;
        throw clientError('ClientResponse', 'the compressed response is incomplete or damaged');
      }
    },
  };
};

export interface Answer {
  readonly code: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

/**
 * Reads an answer to its end. One that is larger than the bound is refused: a list that large must
 * be paged.
 */
export const readAnswer = async (response: WireAnswer, maximumBytes: number): Promise<Answer> => {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response) {
    size += chunk.length;
    if (size > maximumBytes) {
      throw clientError('ClientResponse', `the response is larger than ${maximumBytes} bytes`);
    }
    chunks.push(chunk);
  }
  return {
    code: response.statusCode ?? 0,
    headers: response.headers,
    text: Buffer.concat(chunks).toString('utf8'),
  };
};
