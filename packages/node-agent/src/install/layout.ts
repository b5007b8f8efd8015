// Defines where an installed agent keeps its files, and the systemd units that run it.
import { dirname } from 'node:path';
import { paths } from '@gardener-inplace/node-update/internal';

/**
 * On a Gardener node, our agent runs under the name of gardener-node-agent's unit, because that is
 * the unit which the operating system restores after resetting /etc.
 */
export const unitName = 'gardener-node-agent.service';

const state = dirname(paths.journal);

/** The files of an installation. Only the unit is in /etc. */
export const layout = {
  executable: '/opt/bin/gardener-inplace-node-agent',
  state,
  config: `${state}/agent.yaml`,
  unit: `${paths.units}/${unitName}`,
  /** The link that makes systemd start the unit at boot. */
  enabled: `${paths.units}/multi-user.target.wants/${unitName}`,
  /**
   * The path that gardenlet's unit starts. While our agent is installed, it is a link to our
   * executable, because Garden Linux restores the unit with gardenlet's content, not with ours
   * (gardener-extension-os-gardenlinux, etc-setup-hook.tpl.sh).
   */
  entry: '/opt/bin/gardener-node-agent',
  /** The directory with the config files of gardener-node-agent, "the original". */
  originalState: '/var/lib/gardener-node-agent',
  /** Where `install` keeps the executable of gardener-node-agent for `uninstall`. */
  savedOriginal: '/opt/bin/gardener-node-agent.original',
  /**
   * Describes the saved original. Written first by `install` and removed once `uninstall` has
   * switched.
   */
  record: `${state}/installation.json`,
  /** Exists while the files of an agent for pools may be newer than its process. */
  switching: `${state}/switching`,
  /** Holds the lock of the installer. */
  runtime: '/run/gardener-inplace-installer',
} as const;

/** A unit that runs the agent. */
export interface Service {
  readonly name: string;
  /** The path of the unit file. */
  readonly unit: string;
  /** The path of the link that makes systemd start the unit at boot. */
  readonly enabled: string;
  /**
   * The files that an installation changes, in the order in which a rollback restores them: the
   * files that start the executable come before the executable.
   */
  readonly switched: readonly string[];
}

export const gardenerService: Service = {
  name: unitName,
  unit: layout.unit,
  enabled: layout.enabled,
  switched: [layout.entry, layout.unit, layout.config, layout.executable],
};

const poolUnitName = 'gardener-inplace-node-agent.service';

/** An agent that obeys InPlacePools has a unit of its own, and leaves gardener-node-agent alone. */
export const poolService: Service = {
  name: poolUnitName,
  unit: `${paths.units}/${poolUnitName}`,
  enabled: `${paths.units}/multi-user.target.wants/${poolUnitName}`,
  switched: [`${paths.units}/${poolUnitName}`, layout.config, layout.executable, layout.switching],
};

export const unitContent = `[Unit]
Description=gardener-inplace node agent
After=network-online.target
StartLimitIntervalSec=0

[Service]
ExecStart=${layout.executable} --config ${layout.config}
Restart=always
RestartSec=5
# A running OS update must survive a restart of the agent.
KillMode=process

[Install]
WantedBy=multi-user.target
`;

export const isOurUnit = (content: string | undefined): boolean =>
  content?.includes(`\nExecStart=${layout.executable} `) === true;

/**
 * The command prefix that runs the OS update command outside the agent's unit. Without it,
 * gardenlet's unit would kill the command when the agent restarts.
 */
export const ownScope = ['systemd-run', '--scope', '--quiet'] as const;
