// The arguments of `judgeShoot`.
import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import type { ShootRule } from '../custom-rule.js';
import type { ValidationOptions } from '../model/input.js';
import type { ShootUpdate } from '../model/shoot-update.js';
import type { Rule } from '../rule.js';

/**
 * A Shoot to create or, with `old`, to update. The objects may come straight from a parser or a
 * client.
 */
export interface ShootRequest {
  /** The Shoot to store, as a manifest or as a server would receive it. */
  readonly shoot: unknown;
  /** The stored Shoot, or the manifest it was made from. */
  readonly old?: unknown;
  /**
   * The profile that the Shoot names: a CloudProfile, or a NamespacedCloudProfile as the server
   * stores it. Without it, versions, images and machine types are not looked up.
   */
  readonly cloudProfile?: unknown;
}

/**
 * The defaults suit manifests. A webhook sets `{ causes: 'first', unknownFields: 'ignore',
 * defaults: false }`.
 */
export interface JudgeShootOptions<
  Custom extends ShootRule = Rule<ShootUpdate>,
> extends ValidationOptions {
  /** Decides which versions have expired: a `Date` or an RFC 3339 time. Required. */
  readonly now: string | Date;
  /**
   * `first` stops after the first step that finds errors, as an API server does. Default: `all`.
   */
  readonly causes?: 'all' | 'first';
  /**
   * `ignore` is for objects that a server has accepted: the fields and values of other Gardener
   * releases pass. Default: `error`.
   */
  readonly unknownFields?: 'error' | 'ignore';
  /**
   * Whether to fill in what the server would: versions, images, reserved resources, the stored
   * status. Default: true.
   */
  readonly defaults?: boolean;
  /**
   * Your own rules, which run after the built-in ones. For a new Shoot, `old.spec` and every
   * `before` are undefined. Default: none.
   */
  readonly rules?: readonly Custom[];
}

/**
 * The objects of a request as plain data. Until their structure is checked, any field may have
 * another type than the one declared.
 */
export interface ShootObjects {
  readonly shoot: Shoot;
  readonly old: Shoot | undefined;
  readonly cloudProfile: CloudProfile | undefined;
}

export const requestKeys: readonly (keyof ShootRequest)[] = ['shoot', 'old', 'cloudProfile'];

export const optionNames: readonly (keyof JudgeShootOptions)[] = [
  'now',
  'featureGates',
  'vocabulary',
  'strict',
  'causes',
  'unknownFields',
  'defaults',
  'rules',
];
