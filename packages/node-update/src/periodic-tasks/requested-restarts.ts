import { errorDetail } from '../problems/error-detail.js';
import { UnitBusy } from '../problems/problem.js';
import { currentNode, type PeriodicTask, type PeriodicTaskContext } from './task.js';
import type { NodeState } from './node-state.js';

/**
 * Node annotation, set by you. The systemd services to restart on a Shoot's node, separated by
 * commas. The agent restarts them outside an update, and removes the annotation.
 */
const annotation = 'worker.gardener.cloud/restart-systemd-services';
/** Excludes the patterns that systemctl would expand. */
const serviceName = /^[\w:.@-]{1,247}\.service$/u;

/**
 * Restarts the services that an operator lists in an annotation of the Node, once no update is
 * running. The annotation is removed first, so that a service that takes the node down does so only
 * once.
 *
 * @source gardener-node-agent, node controller
 */
export const requestedRestarts =
  (
    state: NodeState,
    own: { readonly unit: string; readonly restart: () => void },
    { ports, signal }: PeriodicTaskContext,
  ): PeriodicTask =>
  async () => {
    const { annotations, resourceVersion } = (await currentNode(ports))?.metadata ?? {};
    const request = annotations?.[annotation];
    if (request === undefined || (await state.isUpdating())) return;
    if (
      (await ports.api.patchNode({
        metadata: { resourceVersion, annotations: { [annotation]: null } },
      })) === undefined
    ) {
      return;
    }
    const units = new Set(
      request.split(',').map((name) => `${name.trim().replace(/\.service$/u, '')}.service`),
    );
    const isOwnListed = units.delete(own.unit);
    for (const unit of units) {
      try {
        if (!serviceName.test(unit)) throw new Error('not a valid name of a service');
        await ports.services.restart(unit);
        ports.logger.info({ unit }, 'restarted a unit on request');
      } catch (error) {
        signal.throwIfAborted();
        if (error instanceof UnitBusy) {
          ports.logger.info({ unit }, 'a unit that was restarted on request is still starting');
        } else {
          ports.logger.error(
            { unit, detail: errorDetail(error) },
            'cannot restart a unit on request',
          );
        }
      }
    }
    if (isOwnListed) own.restart();
  };
