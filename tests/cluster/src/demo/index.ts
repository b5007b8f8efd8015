// What the quickstart needs besides its story: command line, output, waiting and self-checks.
export { checkStopped, recordCordons, whyNoBadImage, withBadImage } from './bad-image.js';
export { check, checkExit, checkRules, checkUpdated } from './checks.js';
export { runDemo } from './program.js';
export { type Stage, startStage } from './stage.js';
export { showSummary } from './summary.js';
export { recordPhases, writeTimeline } from './timeline.js';
