import { marks, type Node } from '@gardener-inplace/api';

/**
 * Whether gardenlet updates this node itself, as it does in Shoots without managed machines: nobody else may touch it meanwhile.
 *
 * @source gardener v1.155, pkg/gardenlet/controller/shoot/inplaceupdate
 */
export const isUpdatedByGardenlet = ({ metadata }: Node): boolean =>
  metadata?.annotations?.[marks.gardenletNeedsDrain] !== undefined || metadata?.annotations?.[marks.gardenletDrainStart] !== undefined;
