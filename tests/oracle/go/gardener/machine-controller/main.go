// Runs upstream's machine controller, as each provider of Gardener does, with a driver whose
// machines are files.
package main

import (
	"log"

	"github.com/gardener/machine-controller-manager/pkg/util/provider/app"
	"github.com/gardener/machine-controller-manager/pkg/util/provider/app/options"
	"github.com/spf13/pflag"

	"gardener-inplace/gardener/lifeline"
)

func main() {
	lifeline.Hold()
	settings := options.NewMCServer()
	settings.AddFlags(pflag.CommandLine)
	machines := pflag.String("machines", "", "Folder with one file per machine")
	pflag.Parse()
	log.Fatal(app.Run(settings, folder(*machines)))
}
