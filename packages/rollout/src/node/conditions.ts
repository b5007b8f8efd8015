// Tells from the type and status of a Node's condition whether it reports a problem.

/**
 * Whether a condition reports a problem, judged without knowing its status before the update. For a
 * configured type, the status `Unknown` is a problem too. Other types are judged by their name, and
 * only if their status is `True` or `False`.
 *
 * @param problems the condition types that are configured to make the node unhealthy
 */
export function isProblemCondition(
  type: string,
  status: string | undefined,
  problems: readonly string[],
): boolean {
  if (problems.includes(type)) return status !== 'False';
  if (reportsHealth(type)) return status === 'False';
  return status === 'True' && namesProblem(type);
}

/** Whether a condition is true while all is well. By convention, most are true for a problem. */
export function reportsHealth(type: string): boolean {
  return /(?<!Not)(Ready|Healthy|Available)$|^EtcdIsVoter$/.test(type);
}

/** Whether the name of a condition says that it reports a problem. */
export function namesProblem(type: string): boolean {
  return (
    /Pressure|Unavailable|Unhealthy|Unresponsive|NotReady/.test(type) ||
    /Problem|Error|Fail|Deadlock|Read[Oo]nly|Corrupt|Frequent/.test(type)
  );
}
