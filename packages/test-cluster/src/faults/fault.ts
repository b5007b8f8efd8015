/** The verb of a request. */
export type Verb =
  | 'get'
  | 'list'
  | 'watch'
  | 'create'
  | 'update'
  | 'patch'
  | 'delete'
  | 'deletecollection'
  | 'discovery';

/** Selects the requests that a fault applies to. An omitted field matches everything. */
export interface FaultMatch {
  readonly verb?: Verb | readonly Verb[];
  /** Plural, such as `nodes`. */
  readonly resource?: string;
  /** `status`, `eviction`, …; the empty string matches requests to the object itself only. */
  readonly subresource?: string;
  readonly namespace?: string;
  readonly name?: string;
  /** A part of the User-Agent, or an expression. */
  readonly userAgent?: string | RegExp;
}

/** What a fault does to a request. */
export type FaultEffect =
  /** The request waits before it is carried out. */
  | { readonly type: 'latency'; readonly milliseconds: number }
  /**
   * Answered with a Status; with `afterWrite` the request was carried out anyway, and only writes
   * are hit.
   */
  | {
      readonly type: 'error';
      readonly code: number;
      readonly reason?: string;
      readonly message?: string;
      readonly retryAfterSeconds?: number;
      readonly afterWrite?: boolean;
    }
  /** 409, as if someone else had written in between. */
  | { readonly type: 'conflict' }
  /**
   * The connection is reset instead of an answer; with `afterWrite` the request was carried out
   * anyway, and only writes are hit.
   */
  | { readonly type: 'reset'; readonly afterWrite?: boolean }
  /** No answer ever comes; the connection stays open. */
  | { readonly type: 'hang' }
  /**
   * The response is sent in chunks of `bytes`, one every `everyMilliseconds`. Does not apply to
   * watches.
   */
  | { readonly type: 'drip'; readonly bytes: number; readonly everyMilliseconds: number }
  /** A list or get is answered from an older state. */
  | { readonly type: 'stale'; readonly resourceVersion: string }
  /** A replica that is behind: 504 with cause ResourceVersionTooLarge. */
  | { readonly type: 'behind' }
  /** Every event of a watch arrives this late. */
  | { readonly type: 'lag'; readonly milliseconds: number }
  /**
   * The watch answers 200, then: ends cleanly, is reset, is cut in the middle of a line, goes
   * silent, or says 410 in the stream.
   */
  | {
      readonly type: 'watch';
      readonly end: 'close' | 'reset' | 'cut' | 'silence' | 'expired';
      /** Events that are delivered before. Default 0. */
      readonly afterEvents?: number;
    };

/** An effect and the requests it applies to. */
export interface Fault {
  readonly match?: FaultMatch;
  /** How many requests it hits before it is gone. Default: every one until it is removed. */
  readonly times?: number;
  readonly effect: FaultEffect;
}

/** A request as `onRequest` reports it. */
export interface RequestFacts {
  readonly verb: Verb;
  readonly resource?: string | undefined;
  readonly subresource?: string | undefined;
  readonly namespace?: string | undefined;
  readonly name?: string | undefined;
  readonly userAgent: string;
}
