/**
 * Where containerd looks for an image first.
 *
 * @source Gardener, pkg/apis/extensions/v1alpha1/types_operatingsystemconfig.go
 */
export interface RegistryHost {
  /** URL of the mirror. */
  readonly url: string;
  /** Operations that the mirror supports: `pull`, `resolve`. Default both. */
  readonly capabilities?: readonly string[];
  /** Paths of certificate authorities on the node that its certificate is checked against. */
  readonly caCerts?: readonly string[];
  /** Whether `url` holds the path of the API already. Default false. */
  readonly overridePath?: boolean;
}

/** Mirror settings for one registry. */
export interface RegistryConfig {
  /** Name of the registry in an image, such as `docker.io`. */
  readonly upstream: string;
  /** URL of the registry itself, used if no mirror has the image. */
  readonly server?: string;
  /** Mirrors, tried in this order. */
  readonly hosts?: readonly RegistryHost[];
  /** Whether the node waits until a host answers before it is used. Default false. */
  readonly readinessProbe?: boolean;
}

/** A part of the section `plugins` in containerd's configuration. */
export interface ContainerdPlugin {
  /** `add` (default) or `remove`. */
  readonly op?: string;
  /** Path of the table under `plugins`. */
  readonly path: readonly string[];
  /** Values to set. Default: an empty table. */
  readonly values?: unknown;
}

/** containerd settings of a node. The node agent applies them before it waits for a drain. */
export interface ContainerdConfig {
  /** Image of the pause container. */
  readonly sandboxImage: string;
  /** Changes to the `plugins` section. */
  readonly plugins?: readonly ContainerdPlugin[];
  /** Registry mirrors. */
  readonly registries?: readonly RegistryConfig[];
}
