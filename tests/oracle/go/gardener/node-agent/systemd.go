package main

import (
	"context"
	"fmt"
	"os/exec"

	"github.com/gardener/gardener/pkg/nodeagent/dbus"
	"github.com/gardener/gardener/pkg/nodeagent/dbus/fake"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/tools/events"
)

// systemd passes jobs to a program that stands in for systemctl. Queries go to upstream's fake.
type systemd struct {
	dbus.DBus
	systemctl string
}

func newSystemd(systemctl string) dbus.DBus { return systemd{DBus: fake.New(), systemctl: systemctl} }

func (s systemd) Start(ctx context.Context, _ events.EventRecorder, _ runtime.Object, unit string) error {
	return s.ask(ctx, "start", unit)
}

func (s systemd) Restart(ctx context.Context, _ events.EventRecorder, _ runtime.Object, unit string) error {
	return s.ask(ctx, "restart", unit)
}

func (s systemd) Stop(ctx context.Context, _ events.EventRecorder, _ runtime.Object, unit string) error {
	return s.ask(ctx, "stop", unit)
}

func (s systemd) Enable(ctx context.Context, units ...string) error {
	return s.ask(ctx, "enable", units...)
}

func (s systemd) Disable(ctx context.Context, units ...string) error {
	return s.ask(ctx, "disable", units...)
}

func (s systemd) DaemonReload(ctx context.Context) error {
	return s.ask(ctx, "daemon-reload")
}

func (s systemd) ask(ctx context.Context, verb string, units ...string) error {
	if output, err := exec.CommandContext(ctx, s.systemctl, append([]string{verb}, units...)...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s %s: %w: %s", verb, units, err, output)
	}
	return nil
}
