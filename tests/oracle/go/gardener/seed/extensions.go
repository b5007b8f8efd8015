package main

import (
	"context"
	"encoding/json"
	"fmt"

	extensionscontroller "github.com/gardener/gardener/extensions/pkg/controller"
	"github.com/gardener/gardener/extensions/pkg/controller/operatingsystemconfig"
	"github.com/gardener/gardener/extensions/pkg/controller/worker"
	"github.com/gardener/gardener/extensions/pkg/controller/worker/genericactuator"
	"github.com/gardener/gardener/pkg/api/core/v1beta1/helper"
	extensions "github.com/gardener/gardener/pkg/apis/extensions/v1alpha1"
	machine "github.com/gardener/machine-controller-manager/pkg/apis/machine/v1alpha1"
	"github.com/go-logr/logr"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

// provider is the part of a Worker controller that each provider extension writes itself. Its pools
// are all in place.
type provider struct{ seed client.Client }

// zones has a class and a deployment for each zone of each pool.
type zones struct {
	provider
	classes     []*machine.MachineClass
	deployments worker.MachineDeployments
}

func (p provider) WorkerDelegate(_ context.Context, object *extensions.Worker, cluster *extensionscontroller.Cluster) (genericactuator.WorkerDelegate, error) {
	all := &zones{provider: p}
	for _, pool := range object.Spec.Pools {
		hash, err := worker.WorkerPoolHash(pool, cluster, nil, nil)
		if err != nil {
			return nil, err
		}
		for index, zone := range pool.Zones {
			deployment := deploymentOf(pool, int32(index))
			deployment.Name = fmt.Sprintf("%s-%s-z%d", object.Namespace, pool.Name, index+1)
			deployment.ClassName = deployment.Name + "-" + hash
			class, err := classOf(object, pool, zone)
			if err != nil {
				return nil, err
			}
			class.Name = deployment.ClassName
			all.deployments = append(all.deployments, deployment)
			all.classes = append(all.classes, class)
		}
	}
	return all, nil
}

// deploymentOf divides a pool's numbers among its zones with Gardener's helpers, as the cloud
// providers do.
func deploymentOf(pool extensions.WorkerPool, zone int32) worker.MachineDeployment {
	count := int32(len(pool.Zones))
	update := &machine.InPlaceUpdateMachineDeployment{OrchestrationType: machine.OrchestrationTypeAuto}
	if helper.IsUpdateStrategyManualInPlace(pool.UpdateStrategy) {
		update.OrchestrationType = machine.OrchestrationTypeManual
	}
	update.MaxUnavailable = new(worker.DistributePositiveIntOrPercent(zone, pool.MaxUnavailable, count, pool.Minimum))
	update.MaxSurge = new(worker.DistributePositiveIntOrPercent(zone, pool.MaxSurge, count, pool.Maximum))
	return worker.MachineDeployment{
		PoolName:             pool.Name,
		Minimum:              worker.DistributeOverZones(zone, pool.Minimum, count),
		Maximum:              worker.DistributeOverZones(zone, pool.Maximum, count),
		Strategy:             machine.MachineDeploymentStrategy{Type: machine.InPlaceUpdateMachineDeploymentStrategyType, InPlaceUpdate: update},
		Labels:               pool.Labels,
		Annotations:          pool.Annotations,
		Taints:               pool.Taints,
		MachineConfiguration: genericactuator.ReadMachineConfiguration(pool),
	}
}

func classOf(object *extensions.Worker, pool extensions.WorkerPool, zone string) (*machine.MachineClass, error) {
	class := &machine.MachineClass{
		ObjectMeta:           metav1.ObjectMeta{Namespace: object.Namespace},
		Provider:             object.Spec.Type,
		CredentialsSecretRef: &object.Spec.SecretRef,
		// The machine controller reads the key userData.
		SecretRef:    &corev1.SecretReference{Name: userDataSecret, Namespace: object.Namespace},
		NodeTemplate: &machine.NodeTemplate{Capacity: pool.NodeTemplate.Capacity, InstanceType: pool.MachineType, Region: object.Spec.Region, Zone: zone},
	}
	var err error
	class.ProviderSpec.Raw, err = json.Marshal(map[string]any{"machineImage": pool.MachineImage})
	return class, err
}

// userDataSecret serves all classes, since the stand-in machines boot without a script.
const userDataSecret = "user-data"

func (z *zones) DeployMachineClasses(ctx context.Context) error {
	for _, wanted := range z.classes {
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: userDataSecret, Namespace: wanted.Namespace}}
		secret.StringData = map[string]string{"userData": "nothing to do"}
		if err := z.seed.Create(ctx, secret); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
		class := wanted.DeepCopy()
		_, err := controllerutil.CreateOrPatch(ctx, z.seed, class, func() error {
			class.ProviderSpec = wanted.ProviderSpec
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (z *zones) GenerateMachineDeployments(context.Context) (worker.MachineDeployments, error) {
	return z.deployments, nil
}

func (*zones) UpdateMachineImagesStatus(context.Context) error { return nil }
func (*zones) PreReconcileHook(context.Context) error          { return nil }
func (*zones) PostReconcileHook(context.Context) error         { return nil }
func (*zones) PreDeleteHook(context.Context) error             { return nil }
func (*zones) PostDeleteHook(context.Context) error            { return nil }

// operatingSystem is the extension of the stand-in machines' system. Nothing migrates or deletes by
// force here.
type operatingSystem struct {
	operatingsystemconfig.Actuator
	updateCommand string
}

func (o operatingSystem) Reconcile(_ context.Context, _ logr.Logger, config *extensions.OperatingSystemConfig) ([]byte, []extensions.Unit, []extensions.File, *extensions.InPlaceUpdatesStatus, error) {
	if config.Spec.Purpose == extensions.OperatingSystemConfigPurposeProvision {
		return []byte("nothing to do"), nil, nil, nil, nil
	}
	update := &extensions.OSUpdate{Command: o.updateCommand, Args: []string{config.Spec.InPlaceUpdates.OperatingSystemVersion}}
	return nil, nil, nil, &extensions.InPlaceUpdatesStatus{OSUpdate: update}, nil
}

func (operatingSystem) Delete(context.Context, logr.Logger, *extensions.OperatingSystemConfig) error {
	return nil
}
