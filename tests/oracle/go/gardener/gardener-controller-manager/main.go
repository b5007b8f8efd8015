// Runs upstream's gardener-controller-manager with its own flags.
package main

import (
	"log"

	"github.com/gardener/gardener/cmd/gardener-controller-manager/app"
	"github.com/gardener/gardener/pkg/controllermanager/features"

	"gardener-inplace/gardener/lifeline"
)

func main() {
	lifeline.Hold()
	features.RegisterFeatureGates()
	log.Fatal(app.NewCommand().Execute())
}
