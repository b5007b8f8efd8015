package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"

	core "github.com/gardener/gardener/pkg/apis/core/v1beta1"
	"github.com/gardener/gardener/pkg/client/kubernetes"
	fakekubernetes "github.com/gardener/gardener/pkg/client/kubernetes/fake"
	"github.com/gardener/gardener/pkg/component/extensions/operatingsystemconfig/original/components/nodeagent"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	fakeclient "sigs.k8s.io/controller-runtime/pkg/client/fake"
)

// secretRequest is what gardenlet and the extension know when they write the config of a pool.
type secretRequest struct {
	Shoot         *core.Shoot `json:"shoot"`
	CABundle      string      `json:"caBundle"`
	UpdateCommand string      `json:"updateCommand"`
}

// printSecret reads a request and writes its Secret, both as JSON.
func printSecret(ctx context.Context, input io.Reader, output io.Writer) error {
	var request secretRequest
	if err := json.NewDecoder(input).Decode(&request); err != nil {
		return fmt.Errorf("reading the request: %w", err)
	}
	secret, err := nodeAgentSecret(ctx, request)
	if err != nil {
		return err
	}
	return json.NewEncoder(output).Encode(secret)
}

// nodeAgentSecret returns the Secret that gardenlet publishes for the node agents of the Shoot's
// first pool. The seed is kept in memory, so no cluster is needed.
func nodeAgentSecret(ctx context.Context, request secretRequest) (*corev1.Secret, error) {
	kubernetes.GardenScheme.Default(request.Shoot)
	seed := fakeclient.NewClientBuilder().WithScheme(kubernetes.SeedScheme).Build()
	shootAccess := &rest.Config{TLSClientConfig: rest.TLSClientConfig{CAData: []byte(request.CABundle)}}
	gardenlet := &shootReconciler{
		seed:  fakekubernetes.NewClientSetBuilder().WithClient(seed).Build(),
		shoot: fakekubernetes.NewClientSetBuilder().WithRESTConfig(shootAccess).Build(),
	}
	b, err := gardenlet.newBotanist(ctx, request.Shoot, &core.CloudProfile{})
	if err != nil {
		return nil, err
	}
	if err := b.DeployOperatingSystemConfig(ctx); err != nil {
		return nil, err
	}

	pool := request.Shoot.Spec.Provider.Workers[0]
	config := b.Shoot.Components.Extensions.OperatingSystemConfig.WorkerPoolNameToOperatingSystemConfigsMap()[pool.Name].Original
	extension := operatingSystem{updateCommand: request.UpdateCommand}
	_, _, _, config.Object.Status.InPlaceUpdates, err = extension.Reconcile(ctx, b.Logger, config.Object)
	if err != nil {
		return nil, err
	}
	return nodeagent.OperatingSystemConfigSecret(ctx, seed, config.Object, config.GardenerNodeAgentSecretName, pool, true)
}
