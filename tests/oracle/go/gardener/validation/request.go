package main

import (
	"context"
	"errors"
	"net/http"

	"github.com/gardener/gardener/pkg/apis/core"
	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
	shootregistry "github.com/gardener/gardener/pkg/apiserver/registry/core/shoot"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apiserver/pkg/admission"
	"k8s.io/apiserver/pkg/authentication/user"
	apirequest "k8s.io/apiserver/pkg/endpoints/request"
	"k8s.io/apiserver/pkg/registry/rest"
)

// A request creates a Shoot, or replaces Old with it.
type request struct {
	Old          *v1beta1.Shoot       `json:"old"`
	Shoot        v1beta1.Shoot        `json:"shoot"`
	CloudProfile v1beta1.CloudProfile `json:"cloudProfile"`
	// NamespacedCloudProfile is merged with CloudProfile, its parent.
	NamespacedCloudProfile *v1beta1.NamespacedCloudProfile `json:"namespacedCloudProfile"`
	// Gate is whether InPlaceNodeUpdates is on.
	Gate bool `json:"gate"`
	// GKEFormula is whether reserved resources depend on the size of the machine.
	GKEFormula bool `json:"gkeFormula"`
}

// A response has the Shoot that would be stored, or the Status of a refusal and the step that
// refused.
type response struct {
	Shoot  *v1beta1.Shoot `json:"shoot,omitempty"`
	Status *metav1.Status `json:"status,omitempty"`
	// Step is mutation, validation or admission.
	Step string `json:"step,omitempty"`
}

var strategy = shootregistry.NewStrategy(0)

// handle takes a request through the steps of gardener-apiserver, up to storage.
func (g *garden) handle(r *request) response {
	setGate(r.Gate)
	g.load(r)
	shoot, operation := decoded(&r.Shoot), admission.Create
	var old runtime.Object
	if r.Old == nil {
		rest.WipeObjectMetaSystemFields(shoot)
		rest.FillObjectMetaSystemFields(shoot)
	} else {
		stored := decoded(r.Old)
		if stored.ResourceVersion == "" {
			stored.ResourceVersion = "1"
		}
		shoot.ResourceVersion = stored.ResourceVersion
		old, operation = stored, admission.Update
	}

	version := v1beta1.SchemeGroupVersion
	ctx := apirequest.WithNamespace(context.Background(), shoot.Namespace)
	attributes := admission.NewAttributesRecord(shoot, old, version.WithKind("Shoot"), shoot.Namespace, shoot.Name,
		version.WithResource("shoots"), "", operation, nil, true, &user.DefaultInfo{Name: "oracle"})
	for _, plugin := range []admission.MutationInterface{g.completing, g.reserving[r.GKEFormula]} {
		if err := plugin.Admit(ctx, attributes, nil); err != nil {
			return refusal("mutation", err)
		}
	}
	if err := prepareAndValidate(ctx, shoot, old); err != nil {
		return refusal("validation", err)
	}
	if err := g.validating.Validate(ctx, attributes, nil); err != nil {
		return refusal("admission", err)
	}

	completed := &v1beta1.Shoot{}
	convert(shoot, completed)
	scheme.Default(completed)
	completed.SetGroupVersionKind(version.WithKind("Shoot"))
	return response{Shoot: completed}
}

func prepareAndValidate(ctx context.Context, shoot, old runtime.Object) error {
	if old == nil {
		return rest.BeforeCreate(strategy, ctx, shoot)
	}
	return rest.BeforeUpdate(strategy, ctx, shoot, old)
}

// decoded has the API's defaults, which apply to a request and to what is read from storage alike.
func decoded(given *v1beta1.Shoot) *core.Shoot {
	shoot := &core.Shoot{}
	scheme.Default(given)
	convert(given, shoot)
	return shoot
}

func refusal(step string, err error) response {
	status := metav1.Status{Status: metav1.StatusFailure, Code: http.StatusInternalServerError, Message: err.Error()}
	var known apierrors.APIStatus
	if errors.As(err, &known) {
		status = known.Status()
	}
	status.APIVersion, status.Kind = "v1", "Status"
	return response{Status: &status, Step: step}
}
