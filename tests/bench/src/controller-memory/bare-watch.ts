// The least that any program pays for a watch: it receives each event from the URL in its argument,
// and parses it.
import { get } from 'node:http';

get(process.argv[2]!, (response) => {
  let unfinished = '';
  response.setEncoding('utf8').on('data', (chunk: string) => {
    const lines = (unfinished + chunk).split('\n');
    unfinished = lines.pop()!;
    for (const line of lines) JSON.parse(line);
  });
});
