// The arguments of `judgeShoot`.
import type { CloudProfile, Shoot } from '@gardener-inplace/api';
import type { ShootRule, UserInfo } from '../custom-rule.js';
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
  /**
   * The stored Shoot, or the manifest it was made from. If a manifest leaves an image to the
   * server, the change is checked from the version that the server would choose today, and
   * `warnings` names it. Only the stored Shoot says what a pool really runs.
   */
  readonly old?: unknown;
  /**
   * The profile that the Shoot names: a CloudProfile, or a NamespacedCloudProfile as the server
   * stores it. Only scaling, metadata and other changes that choose nothing from it need none.
   * Without one, only Gardener checks the profile's limit on nodes.
   */
  readonly cloudProfile?: unknown;
  /**
   * Who writes, as in an AdmissionReview. Custom rules receive it. Neither they nor the strict
   * rules apply to Gardener's maintenance.
   */
  readonly userInfo?: UserInfo | undefined;
}

/** The defaults suit both manifests and stored Shoots. */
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
   * `error` refuses unknown fields and values that the change writes. With `ignore`, all those of
   * other Gardener releases pass, as a webhook needs. Default: `error`.
   */
  readonly unknownFields?: 'error' | 'ignore';
  /**
   * Whether to fill in what the server would: versions, images, reserved resources. Default:
   * true.
   */
  readonly defaults?: boolean;
  /**
   * Runs only the other checks if you have no profile. `unresolved` and `warnings` then say what
   * was left out. Default: false.
   */
  readonly allowMissingProfile?: boolean;
  /**
   * Your own rules, which run after the built-in ones. For a new Shoot, `old.spec` and every
   * `before` are undefined. Options with such rules have the type `JudgeShootOptions<ShootRule>`.
   * Default: none.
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

export const requestKeys: readonly (keyof ShootRequest)[] = [
  'shoot',
  'old',
  'cloudProfile',
  'userInfo',
];

export const optionNames: readonly (keyof JudgeShootOptions)[] = [
  'now',
  'featureGates',
  'vocabulary',
  'strict',
  'causes',
  'unknownFields',
  'defaults',
  'allowMissingProfile',
  'rules',
];
