// Runs upstream's gardener-apiserver with its own flags.
package main

import (
	"log"

	"github.com/gardener/gardener/cmd/gardener-apiserver/app"
	"github.com/gardener/gardener/pkg/apiserver/features"

	"gardener-inplace/gardener/lifeline"
)

func main() {
	lifeline.Hold()
	features.RegisterFeatureGates()
	log.Fatal(app.NewCommand().Execute())
}
