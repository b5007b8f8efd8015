// Runs upstream's machine-controller-manager with its own flags.
package main

import (
	"log"

	"github.com/gardener/machine-controller-manager/cmd/machine-controller-manager/app"
	"github.com/gardener/machine-controller-manager/cmd/machine-controller-manager/app/options"
	"github.com/spf13/pflag"

	"gardener-inplace/gardener/lifeline"
)

func main() {
	lifeline.Hold()
	settings := options.NewMCMServer()
	settings.AddFlags(pflag.CommandLine)
	pflag.Parse()
	log.Fatal(app.Run(settings))
}
