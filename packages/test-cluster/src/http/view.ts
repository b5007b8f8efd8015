import { objectAt, type JsonObject } from '../json/json-object.js';
import type { WatchSink } from '../watch/watch-stream.js';
import type { Answer, ApiRequest } from './api-request.js';

/** Another form for what one read sends. */
export interface View {
  object(object: JsonObject): object;
  list(list: JsonObject): object;
}

export function answerThrough(view: View, { verb }: ApiRequest, answer: Answer): Answer {
  const body = JSON.parse(answer.body) as JsonObject;
  return { ...answer, body: JSON.stringify(verb === 'list' ? view.list(body) : view.object(body)) };
}

/** An error is the last line of a watch, which `end` sends as it is. */
export const sinkThrough = (view: View, sink: WatchSink): WatchSink => ({
  ...sink,
  write: (line) => {
    const event = JSON.parse(line) as JsonObject;
    sink.write(`${JSON.stringify({ ...event, object: view.object(objectAt(event, 'object')) })}\n`);
  },
});
