// The style sheet of the timeline page. Failures are striped and bars are labeled, so that nothing
// depends on color alone.
export const timelineStyle = `
:root { color-scheme: light dark; --label: 13rem; --page: #fff; --text: #1b2127; --muted: #57616b; --line: #d9dee3; --alert: #b3202c; }
@media (prefers-color-scheme: dark) { :root { --page: #14181d; --text: #e6eaee; --muted: #a1abb5; --line: #343c45; --alert: #ff8f95; } }
* { box-sizing: border-box; print-color-adjust: exact; }
body { margin: 0; background: var(--page); color: var(--text); font: 0.875rem/1.45 system-ui, sans-serif; overflow-wrap: anywhere; }
main { max-width: 90rem; margin: auto; padding: 1rem; }
section { margin-bottom: 2.5rem; }
h1 { margin: 0 0 1rem; font-size: 1.35rem; }
h2 { margin: 0; font-size: 1.1rem; }
p { margin: 0.25rem 0; color: var(--muted); }
.versions { color: var(--text); }
small { color: var(--muted); font-size: 0.75rem; font-weight: normal; }
summary { cursor: pointer; font-weight: 600; }
:focus-visible { outline: 2px solid var(--text); }

.Draining { --color: #f0b042; }
.Ready { --color: #c9b3ec; }
.Updating { --color: #62aef0; }
.Away { --color: #7fc4d4; }
.Succeeded { --color: #55c496; }
.Failed { --color: #f0737b; background-image: repeating-linear-gradient(135deg, #fff5 0 3px, #0000 3px 7px); }
.window { --color: #3fa66b; }
.canary { --color: #d9b300; }
.soak { --color: #9a78e0; }
.pause { --color: #8793a0; }
i { background-color: var(--color); font-style: normal; }

.legend { display: flex; flex-wrap: wrap; gap: 0.2rem 1rem; margin: 0.6rem 0; padding: 0; list-style: none; }
.legend i { display: inline-block; width: 0.8em; height: 0.8em; margin-right: 0.4em; border-radius: 2px; }
.failures { max-height: 12rem; overflow: auto; padding: 0.3rem 0.7rem; border-left: 3px solid var(--alert); list-style: none; }
.failures a, .failed .label { color: var(--alert); font-weight: 600; }

.chart { position: relative; }
.backdrop { position: absolute; inset: 0 0 0 var(--label); }
.backdrop * { position: absolute; inset-block: 0; }
.backdrop i { opacity: 0.11; }
.backdrop b { border-left: 1px solid var(--line); }
.backdrop .now { border-left: 1px dashed var(--text); }
.now::after { content: 'now'; position: absolute; top: 100%; translate: -50%; white-space: nowrap; font-size: 0.75rem; }
.row { position: relative; display: grid; grid-template-columns: var(--label) minmax(0, 1fr); min-height: 1.5rem; }
.label { align-self: center; padding-right: 0.5rem; }
.track { position: relative; }
.track i { position: absolute; inset-block: 3px; min-width: 3px; border-radius: 2px; container-type: inline-size; }
.track i span { display: none; padding-left: 4px; color: #101418; font-size: 0.75rem; }
@container (min-width: 4rem) { .track i:not(.Ready, .Away) span { display: block; } }
@container (min-width: 9.5rem) { .track i span { display: block; } }
.track > small { display: block; padding: 0.2rem; }
.track > small, .track i span, .node .label { overflow: hidden; white-space: nowrap; text-overflow: ellipsis; }
.band i { inset-block: 8px; }
svg { position: absolute; top: 4px; width: 100%; height: calc(100% - 8px); overflow: visible; }
path { vector-effect: non-scaling-stroke; }

.axis { position: sticky; top: 0; z-index: 1; height: 2.4rem; background: var(--page); border-bottom: 1px solid var(--line); }
.axis .track { overflow: hidden; }
.axis .track span { position: absolute; bottom: 0; padding-left: 3px; border-left: 1px solid var(--line); white-space: nowrap; }
.axis { font-size: 0.75rem; }
.axis small, .unavailable small { display: block; }
.unavailable { min-height: 3.2rem; }
.unavailable path { fill: #8793a088; }
.unavailable .limit { stroke: var(--alert); stroke-dasharray: 5 3; }

summary.row { min-height: 5rem; border-top: 1px solid var(--line); }
summary .label::before { content: '▸ '; }
summary small { white-space: nowrap; }
summary path { stroke: var(--color); stroke-width: 3; stroke-linecap: round; }
[open] > summary.row { min-height: 1.8rem; }
[open] > summary .label::before { content: '▾ '; }
[open] > summary svg { display: none; }

.node { scroll-margin-block: 8rem; }
/* The names of a pool differ at their end, so a long one is cut at its start. */
.node .label { direction: rtl; text-align: left; padding-left: 0.8rem; }
.node:hover, .node:focus { background: #8793a030; }
[role='tooltip'] { display: none; position: absolute; top: 100%; z-index: 2; max-width: min(100%, 40rem); padding: 0.5rem 0.7rem; }
[role='tooltip'] { background: var(--text); color: var(--page); border-radius: 4px; pointer-events: none; }
.node:hover [role='tooltip'], .node:focus [role='tooltip'] { display: block; }

.appendix div { overflow-x: auto; }
table { border-collapse: collapse; margin-block: 1rem; overflow-wrap: normal; }
th, td { padding: 0.3rem 0.8rem; text-align: start; vertical-align: top; border-bottom: 1px solid var(--line); }
pre { white-space: pre-wrap; }

@media (max-width: 48rem) { :root { --label: 7.5rem; } .axis .track span:nth-child(even) { display: none; } }
`;
