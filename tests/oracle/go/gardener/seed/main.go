// Runs what a seed does for the nodes of one Shoot: gardenlet's tasks for them, its controllers for
// the Shoot's status and the seed's heartbeat, and the controllers of a provider extension and an
// operating system extension.
//
// `seed secret` runs no controller. It prints the Secret that gardenlet writes for node agents.
package main

import (
	"context"
	"errors"
	"flag"
	"log"
	"os"

	"github.com/gardener/gardener/extensions/pkg/controller/operatingsystemconfig"
	"github.com/gardener/gardener/extensions/pkg/controller/worker"
	"github.com/gardener/gardener/extensions/pkg/controller/worker/genericactuator"
	gardenletconfig "github.com/gardener/gardener/pkg/apis/config/gardenlet/v1alpha1"
	core "github.com/gardener/gardener/pkg/apis/core/v1beta1"
	"github.com/gardener/gardener/pkg/client/kubernetes"
	"github.com/gardener/gardener/pkg/component"
	"github.com/gardener/gardener/pkg/component/extensions/crds"
	"github.com/gardener/gardener/pkg/component/nodemanagement/machinecontrollermanager"
	"github.com/gardener/gardener/pkg/gardenlet/controller/seed/lease"
	"github.com/gardener/gardener/pkg/gardenlet/controller/shoot/status"
	"github.com/gardener/gardener/pkg/gardenlet/features"
	"github.com/gardener/gardener/pkg/healthz"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2/textlogger"
	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"gardener-inplace/gardener/lifeline"
)

type settings struct {
	garden, seed, shoot                string
	seedName, provider, image, command string
}

func main() {
	logf.SetLogger(textlogger.NewLogger(textlogger.NewConfig()))
	features.RegisterFeatureGates()
	if len(os.Args) == 2 && os.Args[1] == "secret" {
		if err := printSecret(context.Background(), os.Stdin, os.Stdout); err != nil {
			log.Fatal(err)
		}
		return
	}

	lifeline.Hold()
	var given settings
	// controller-runtime has a flag of its own for the kubeconfig.
	flags := flag.NewFlagSet("seed", flag.ExitOnError)
	flags.StringVar(&given.garden, "garden", "", "Kubeconfig file of the garden")
	flags.StringVar(&given.seed, "seed", "", "Kubeconfig file of the seed")
	flags.StringVar(&given.shoot, "shoot", "", "Kubeconfig file of the Shoot's cluster")
	flags.StringVar(&given.seedName, "seed-name", "", "Name of the Seed")
	flags.StringVar(&given.provider, "provider", "", "Type of the Workers")
	flags.StringVar(&given.image, "image", "", "Name of the machine image")
	flags.StringVar(&given.command, "update-command", "", "Program that updates a machine to the version in its argument")
	_ = flags.Parse(os.Args[1:])
	log.Fatal(run(context.Background(), given))
}

func run(ctx context.Context, given settings) error {
	seed := connect(given.seed, kubernetes.SeedScheme)
	if err := installDefinitions(ctx, seed.Client()); err != nil {
		return err
	}
	controllers, err := manager.New(seed.RESTConfig(), manager.Options{
		Scheme:  kubernetes.SeedScheme,
		Metrics: metricsserver.Options{BindAddress: "0"},
	})
	if err != nil {
		return err
	}
	garden, err := cluster.New(accessOf(given.garden), func(options *cluster.Options) { options.Scheme = kubernetes.GardenScheme })
	if err != nil {
		return err
	}
	shoots := &shootReconciler{
		garden: connect(given.garden, kubernetes.GardenScheme).Client(),
		seed:   seed,
		shoot:  connect(given.shoot, kubernetes.ShootScheme),
	}
	shootStatus := &status.Reconciler{SeedName: given.seedName}
	shootStatus.Config.ConcurrentSyncs = new(int32(1))
	heartbeat := gardenletconfig.SeedControllerConfiguration{LeaseResyncSeconds: new(int32(5))}
	err = errors.Join(
		controllers.Add(garden),
		shoots.addTo(controllers, garden),
		shootStatus.AddToManager(controllers, garden, controllers),
		// Without the seed's heartbeat, the garden soon refuses to hibernate its Shoots.
		lease.AddToManager(controllers, garden, seed.RESTClient(), heartbeat, healthz.NewDefaultHealthz(), given.seedName, clock.RealClock{}, new(core.GardenerSeedLeaseNamespace)),
		worker.Add(ctx, controllers, worker.AddArgs{
			Actuator:   genericactuator.NewActuator(controllers, garden, provider{seed.Client()}, nil),
			Predicates: worker.DefaultPredicates(ctx, controllers, false),
			Type:       given.provider,
		}),
		operatingsystemconfig.Add(controllers, operatingsystemconfig.AddArgs{
			Actuator:   operatingSystem{updateCommand: given.command},
			Predicates: operatingsystemconfig.DefaultPredicates(ctx, controllers, false),
			Types:      []string{given.image},
		}),
	)
	if err != nil {
		return err
	}
	return controllers.Start(ctx)
}

// installDefinitions gives the seed Gardener's own CRDs for extensions and machines.
func installDefinitions(ctx context.Context, seed client.Client) error {
	extensions, err := crds.NewCRD(seed, false, true)
	if err != nil {
		return err
	}
	machines, err := machinecontrollermanager.NewCRD(seed)
	if err != nil {
		return err
	}
	return component.OpWait(extensions, machines).Deploy(ctx)
}

func accessOf(kubeconfig string) *rest.Config {
	access, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		log.Fatal(err)
	}
	access.QPS = -1
	return access
}

// connect returns a client without a cache.
func connect(kubeconfig string, scheme *runtime.Scheme) kubernetes.Interface {
	clientSet, err := kubernetes.NewWithConfig(
		kubernetes.WithRESTConfig(accessOf(kubeconfig)),
		kubernetes.WithClientOptions(client.Options{Scheme: scheme}),
		kubernetes.WithDisabledCachedClient(),
	)
	if err != nil {
		log.Fatal(err)
	}
	return clientSet
}
