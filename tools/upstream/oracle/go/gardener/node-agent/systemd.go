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

// systemd carries out what matters on a simulated node, the life of its units, by a program; the rest is only noted.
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

func (s systemd) ask(ctx context.Context, verb, unit string) error {
	if output, err := exec.CommandContext(ctx, s.systemctl, verb, unit).CombinedOutput(); err != nil {
		return fmt.Errorf("%s %s: %w: %s", verb, unit, err, output)
	}
	return nil
}
