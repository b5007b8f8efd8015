// A debugger in the process itself. It sets a breakpoint as an editor does, through the source map,
// and prints where it stops. BREAK_IN is the source file, and BREAK_AT its line, from 1.
import { Session } from 'node:inspector';
import { SourceMap } from 'node:module';
import { pathToFileURL } from 'node:url';

const { BREAK_IN: file = '', BREAK_AT: line } = process.env;
const session = new Session();
session.connect();

session.on('Debugger.scriptParsed', ({ params: { url, scriptId, sourceMapURL = '', endLine } }) => {
  if (url !== file && url !== pathToFileURL(file).href) return;
  const map = new SourceMap(
    JSON.parse(Buffer.from(sourceMapURL.slice(sourceMapURL.indexOf(',') + 1), 'base64').toString()),
  );
  /** @param {number} compiledLine */
  const isWanted = (compiledLine) => {
    const entry = map.findEntry(compiledLine, Infinity);
    return 'originalLine' in entry && entry.originalLine + 1 === Number(line);
  };
  const lineNumber = [...Array(endLine + 1).keys()].findIndex(isWanted);
  session.post('Debugger.setBreakpoint', { location: { scriptId, lineNumber } });
});

session.once('Debugger.paused', ({ params: { callFrames } }) => {
  process.stdout.write(`stopped in ${callFrames[0]?.functionName}\n`);
  session.post('Debugger.disable');
});

session.post('Debugger.enable');
