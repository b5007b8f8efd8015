package main

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/gardener/gardener/pkg/apis/core/v1beta1/constants"
	extensions "github.com/gardener/gardener/pkg/apis/extensions/v1alpha1"
	"github.com/gardener/gardener/pkg/component/extensions/operatingsystemconfig/original/components/nodeagent"
	"github.com/gardener/gardener/pkg/gardenlet/operation/botanist"
	"github.com/gardener/gardener/pkg/utils/flow"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

// gardenlet waits about as long for nodes.
const patience = 8 * time.Minute

// absentGroups are the task groups that those for nodes depend on. They need pods or a cloud.
var absentGroups = []flow.TaskID{
	botanist.TaskGroupInitializeSecretsManagement,
	botanist.TaskGroupDeployCloudProviderSecret,
	botanist.TaskGroupReconcileGardenerResourceManager,
	botanist.TaskGroupReconcileReferencedResources,
	botanist.TaskGroupReconcileInfrastructure,
	botanist.TaskGroupReconcileControlPlane,
	botanist.TaskGroupReconcileExtensionsAfterKubeAPIServer,
	botanist.TaskGroupReconcileStaticPods,
	botanist.TaskGroupReconcileSystemResources,
}

// reconcileNodes runs gardenlet's own task groups for configs, the machine controller and the
// Worker, in gardenlet's order. Gardener:
// pkg/gardenlet/controller/shoot/shoot/reconciler_reconcile.go.
func reconcileNodes(ctx context.Context, b *botanist.Botanist) error {
	worker, err := b.Shoot.Components.Extensions.Worker.Get(ctx)
	if apierrors.IsNotFound(err) {
		worker, err = nil, nil
	}
	if err != nil {
		return err
	}
	if err := b.SetInPlaceUpdateStatus(ctx, worker); err != nil {
		return err
	}
	hibernates := b.Shoot.HibernationEnabled
	staysAsleep := hibernates && b.Shoot.GetInfo().Status.IsHibernated
	if !staysAsleep {
		if err := startAPIServer(ctx, b); err != nil {
			return err
		}
	}

	graph := flow.NewGraph("Nodes")
	for _, id := range absentGroups {
		graph.AddGroup(flow.NewTaskGroup(id))
	}
	configs := graph.AddGroup(b.ReconcileOperatingSystemConfigTaskGroup(false))
	graph.AddGroup(b.ReconcileMachineControllerManagerTaskGroup())
	machines := graph.AddGroup(b.ReconcileWorkerTaskGroup(false))
	published := graph.Add(flow.Task{
		Name:         "Publishing the configs",
		Fn:           func(ctx context.Context) error { return publishConfigs(ctx, b) },
		SkipIf:       hibernates,
		Dependencies: configs,
	})
	graph.Add(flow.Task{
		Name:         "Waiting until the nodes have applied their configs",
		Fn:           flow.TaskFn(func(ctx context.Context) error { return checkConfigs(ctx, b) }).RetryUntilTimeout(time.Second, patience),
		SkipIf:       hibernates,
		Dependencies: flow.NewTaskIDs(machines, published),
	})
	graph.Add(flow.Task{
		Name:         "Stopping the API server",
		Fn:           flow.Sequential(b.WaitUntilNodesDeleted, apiServerOf(b, 0).Deploy).Timeout(patience),
		SkipIf:       !hibernates || staysAsleep,
		Dependencies: machines,
	})
	return graph.Compile().Run(ctx, flow.Opts{Log: b.Logger})
}

// deleteNodes follows reconciler_delete.go, which also wakes a hibernated control plane.
func deleteNodes(ctx context.Context, b *botanist.Botanist) error {
	components := b.Shoot.Components
	return flow.Sequential(
		func(ctx context.Context) error { return startAPIServer(ctx, b) },
		b.DeployMachineControllerManager,
		components.Extensions.Worker.Destroy,
		components.Extensions.Worker.WaitCleanup,
		components.ControlPlane.MachineControllerManager.Destroy,
		components.Extensions.OperatingSystemConfig.Destroy,
		components.Extensions.OperatingSystemConfig.WaitCleanup,
		b.DeleteClusterResourceFromSeed,
	)(ctx)
}

func apiServerOf(b *botanist.Botanist, replicas int32) *deployment {
	return &deployment{seed: b.SeedClientSet.Client(), namespace: b.Shoot.ControlPlaneNamespace, name: constants.DeploymentNameKubeAPIServer, replicas: replicas}
}

func startAPIServer(ctx context.Context, b *botanist.Botanist) error {
	answers := flow.TaskFn(func(ctx context.Context) error { return b.ShootClientSet.Client().List(ctx, &corev1.NodeList{}) })
	return flow.Sequential(apiServerOf(b, 1).Deploy, answers.RetryUntilTimeout(time.Second, patience))(ctx)
}

// publishConfigs writes each pool's Secret into the Shoot's cluster, as gardener-resource-manager
// would.
func publishConfigs(ctx context.Context, b *botanist.Botanist) error {
	configs := b.Shoot.Components.Extensions.OperatingSystemConfig.WorkerPoolNameToOperatingSystemConfigsMap()
	for _, pool := range b.Shoot.GetInfo().Spec.Provider.Workers {
		config := configs[pool.Name].Original
		wanted, err := nodeagent.OperatingSystemConfigSecret(ctx, b.SeedClientSet.Client(), withoutImages(config.Object), config.GardenerNodeAgentSecretName, pool, true)
		if err != nil {
			return err
		}
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: wanted.Name, Namespace: wanted.Namespace}}
		_, err = controllerutil.CreateOrUpdate(ctx, b.ShootClientSet.Client(), secret, func() error {
			secret.Labels, secret.Annotations, secret.Data = wanted.Labels, wanted.Annotations, wanted.Data
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// withoutImages replaces each file from an image by the image's version. No registry runs here, and
// the simulated kubelet reads its version from its file.
func withoutImages(config *extensions.OperatingSystemConfig) *extensions.OperatingSystemConfig {
	changed := config.DeepCopy()
	for index, file := range changed.Spec.Files {
		if image := file.Content.ImageRef; image != nil {
			tag := image.Image[strings.LastIndex(image.Image, ":")+1:]
			changed.Spec.Files[index].Content = extensions.FileContent{Inline: &extensions.FileContentInline{Data: strings.TrimPrefix(tag, "v")}}
		}
	}
	return changed
}

func checkConfigs(ctx context.Context, b *botanist.Botanist) error {
	nodes, nodesErr := botanist.WorkerPoolToNodesMap(ctx, b.ShootClientSet.Client())
	secrets, secretsErr := botanist.WorkerPoolToOperatingSystemConfigSecretMetaMap(ctx, b.ShootClientSet.Client())
	if err := errors.Join(nodesErr, secretsErr); err != nil {
		return err
	}
	return botanist.OperatingSystemConfigUpdatedForAllWorkerPools(b.Shoot.GetInfo().Spec.Provider.Workers, nodes, secrets)
}
