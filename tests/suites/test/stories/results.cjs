// Saves the results in the form that `runCLI` returns, which differs from that of `--json`.
module.exports = (results) => {
  require('node:fs').writeFileSync(process.env.RESULTS, JSON.stringify(results));
  return results;
};
