package main

import (
	"context"
	"errors"
	"net"

	"github.com/Masterminds/semver/v3"
	"github.com/gardener/gardener/pkg/api/core/v1beta1/helper"
	gardenletconfig "github.com/gardener/gardener/pkg/apis/config/gardenlet/v1alpha1"
	core "github.com/gardener/gardener/pkg/apis/core/v1beta1"
	"github.com/gardener/gardener/pkg/apis/core/v1beta1/constants"
	"github.com/gardener/gardener/pkg/component"
	"github.com/gardener/gardener/pkg/component/autoscaling/clusterautoscaler"
	"github.com/gardener/gardener/pkg/component/kubernetes/apiserver"
	"github.com/gardener/gardener/pkg/gardenlet/operation"
	"github.com/gardener/gardener/pkg/gardenlet/operation/botanist"
	"github.com/gardener/gardener/pkg/gardenlet/operation/shoot"
	"github.com/gardener/gardener/pkg/utils/secrets"
	secretsmanager "github.com/gardener/gardener/pkg/utils/secrets/manager/fake"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
)

// newBotanist returns gardenlet's toolbox for one operation, with the components that concern
// nodes.
func (r *shootReconciler) newBotanist(ctx context.Context, object *core.Shoot, profile *core.CloudProfile) (*botanist.Botanist, error) {
	namespace := object.Status.TechnicalID
	version, versionErr := semver.NewVersion(object.Spec.Kubernetes.Version)
	if err := errors.Join(versionErr, r.provideSecrets(ctx, namespace)); err != nil {
		return nil, err
	}
	b := &botanist.Botanist{Operation: &operation.Operation{
		Logger:         logf.FromContext(ctx),
		Config:         &gardenletconfig.GardenletConfiguration{},
		GardenClient:   r.garden,
		SeedClientSet:  r.seed,
		ShootClientSet: r.shoot,
		SecretsManager: secretsmanager.New(r.seed.Client(), namespace),
		Shoot: &shoot.Shoot{
			CloudProfile:          profile,
			ControlPlaneNamespace: namespace,
			KubernetesVersion:     version,
			HibernationEnabled:    helper.HibernationIsEnabled(object),
			InternalClusterDomain: new("localhost"),
			Networks:              &shoot.Networks{CoreDNS: []net.IP{net.IPv4(100, 64, 0, 10)}},
		},
	}}
	b.Shoot.SetInfo(object)
	configs, err := b.DefaultOperatingSystemConfig()
	b.Shoot.Components = &shoot.Components{
		ControlPlane: &shoot.ControlPlane{
			KubeAPIServer:            oneAPIServer{},
			ClusterAutoscaler:        noAutoscaler{},
			MachineControllerManager: &deployment{seed: r.seed.Client(), namespace: namespace, name: constants.DeploymentNameMachineControllerManager},
		},
		Extensions: &shoot.Extensions{
			Infrastructure:        b.DefaultInfrastructure(),
			OperatingSystemConfig: configs,
			Worker:                b.DefaultWorker(),
		},
	}
	return b, err
}

// provideSecrets creates the Secrets that earlier tasks of a real gardenlet leave behind.
func (r *shootReconciler) provideSecrets(ctx context.Context, namespace string) error {
	authority := map[string][]byte{secrets.DataKeyCertificateBundle: r.shoot.RESTConfig().CAData}
	for name, data := range map[string]map[string][]byte{
		constants.SecretNameCACluster:     authority,
		constants.SecretNameCAKubelet:     authority,
		constants.SecretNameSSHKeyPair:    {secrets.DataKeySSHAuthorizedKeys: []byte("none")},
		constants.SecretNameCloudProvider: {"account": []byte("none")},
	} {
		secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: namespace}, Data: data}
		if err := r.seed.Client().Create(ctx, secret); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
	}
	return nil
}

// oneAPIServer says that the Shoot's API server runs, which gardenlet asks before it scales a
// controller.
type oneAPIServer struct{ apiserver.Interface }

func (oneAPIServer) GetAutoscalingReplicas() *int32 { return new(int32(1)) }

// noAutoscaler is enough for pools whose minimum is their maximum.
type noAutoscaler struct{ clusterautoscaler.Interface }

func (noAutoscaler) Destroy(context.Context) error { return nil }

// deployment only states how many replicas of a program should run. The suite starts and stops the
// program.
type deployment struct {
	component.Waiter
	seed            client.Client
	namespace, name string
	replicas        int32
}

func (d *deployment) object() *appsv1.Deployment {
	return &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Name: d.name, Namespace: d.namespace}}
}

func (d *deployment) SetReplicas(replicas int32) { d.replicas = replicas }

func (d *deployment) Deploy(ctx context.Context) error {
	object := d.object()
	labels := map[string]string{"app": d.name}
	_, err := controllerutil.CreateOrPatch(ctx, d.seed, object, func() error {
		object.Spec.Replicas = &d.replicas
		object.Spec.Selector = &metav1.LabelSelector{MatchLabels: labels}
		object.Spec.Template.Labels = labels
		object.Spec.Template.Spec.Containers = []corev1.Container{{Name: d.name, Image: d.name}}
		return nil
	})
	return err
}

func (d *deployment) Destroy(ctx context.Context) error {
	return client.IgnoreNotFound(d.seed.Delete(ctx, d.object()))
}
