package main

import (
	"github.com/gardener/gardener/pkg/apis/core"
	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
	security "github.com/gardener/gardener/pkg/apis/security/v1alpha1"
	coreinformers "github.com/gardener/gardener/pkg/client/core/informers/externalversions"
	securityinformers "github.com/gardener/gardener/pkg/client/security/informers/externalversions"
	seedinformers "github.com/gardener/gardener/pkg/client/seedmanagement/informers/externalversions"
	"github.com/gardener/gardener/pkg/controllermanager/controller/namespacedcloudprofile"
	gardenerutils "github.com/gardener/gardener/pkg/utils/gardener"
	"github.com/gardener/gardener/plugin/pkg/shoot/mutator"
	"github.com/gardener/gardener/plugin/pkg/shoot/resourcereservation"
	"github.com/gardener/gardener/plugin/pkg/shoot/validator"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apiserver/pkg/admission"
	"k8s.io/apiserver/pkg/authorization/authorizerfactory"
	kubeinformers "k8s.io/client-go/informers"
	"k8s.io/client-go/tools/cache"
)

// A garden is Gardener's admission plugins and the caches they read. The informers have no client
// and never start.
type garden struct {
	core       coreinformers.SharedInformerFactory
	security   securityinformers.SharedInformerFactory
	completing admission.MutationInterface
	// reserving has the plugin with and without the GKE formula.
	reserving  map[bool]admission.MutationInterface
	validating admission.ValidationInterface
}

func newGarden() *garden {
	g := &garden{core: coreinformers.NewSharedInformerFactory(nil, 0), security: securityinformers.NewSharedInformerFactory(nil, 0)}
	ready := func() bool { return true }

	completing := mutator.New()
	completing.SetCoreInformerFactory(g.core)
	completing.AssignReadyFunc(ready)

	g.reserving = map[bool]admission.MutationInterface{}
	for _, formula := range []bool{false, true} {
		reserving := resourcereservation.New(formula, labels.Everything()).(*resourcereservation.ResourceReservation)
		reserving.SetCoreInformerFactory(g.core)
		reserving.AssignReadyFunc(ready)
		g.reserving[formula] = reserving
	}

	validating := validator.New()
	validating.SetCoreInformerFactory(g.core)
	validating.SetSecurityInformerFactory(g.security)
	validating.SetKubeInformerFactory(kubeinformers.NewSharedInformerFactory(nil, 0))
	validating.SetSeedManagementInformerFactory(seedinformers.NewSharedInformerFactory(nil, 0))
	validating.SetAuthorizer(authorizerfactory.NewAlwaysAllowAuthorizer())
	validating.AssignReadyFunc(ready)

	g.completing, g.validating = completing, validating
	return g
}

// load fills the caches with the profiles of a request, and makes up the project, bindings and
// seeds that its Shoots name.
func (g *garden) load(r *request) {
	kinds, namespace := g.core.Core().V1beta1(), r.Shoot.Namespace
	profile := storedProfile(&r.CloudProfile)
	fill(kinds.CloudProfiles().Informer(), profile)
	fill(kinds.NamespacedCloudProfiles().Informer())
	if own := r.NamespacedCloudProfile; own != nil {
		scheme.Default(own)
		namespacedcloudprofile.MergeCloudProfiles(own, profile.DeepCopy())
		scheme.Default(own)
		fill(kinds.NamespacedCloudProfiles().Informer(), own)
	}
	fill(kinds.Projects().Informer(), &v1beta1.Project{ObjectMeta: metav1.ObjectMeta{Name: "p"}, Spec: v1beta1.ProjectSpec{Namespace: &namespace}})

	var seeds, secretBindings, credentialsBindings []any
	for _, shoot := range []*v1beta1.Shoot{r.Old, &r.Shoot} {
		if shoot == nil {
			continue
		}
		if name := shoot.Spec.SeedName; name != nil {
			seeds = append(seeds, &v1beta1.Seed{ObjectMeta: metav1.ObjectMeta{Name: *name}})
		}
		if name := shoot.Spec.SecretBindingName; name != nil {
			secretBindings = append(secretBindings, &v1beta1.SecretBinding{
				ObjectMeta: metav1.ObjectMeta{Name: *name, Namespace: namespace},
				Provider:   &v1beta1.SecretBindingProvider{Type: shoot.Spec.Provider.Type},
			})
		}
		if name := shoot.Spec.CredentialsBindingName; name != nil {
			credentialsBindings = append(credentialsBindings, &security.CredentialsBinding{
				ObjectMeta:     metav1.ObjectMeta{Name: *name, Namespace: namespace},
				Provider:       security.CredentialsBindingProvider{Type: shoot.Spec.Provider.Type},
				CredentialsRef: corev1.ObjectReference{APIVersion: "v1", Kind: "Secret"},
			})
		}
	}
	fill(kinds.Seeds().Informer(), seeds...)
	fill(kinds.SecretBindings().Informer(), secretBindings...)
	fill(g.security.Security().V1alpha1().CredentialsBindings().Informer(), credentialsBindings...)
}

// storedProfile is the profile as a garden holds it, with the versions that have expired since it
// was created.
func storedProfile(given *v1beta1.CloudProfile) *v1beta1.CloudProfile {
	internal, stored := &core.CloudProfile{}, &v1beta1.CloudProfile{}
	scheme.Default(given)
	convert(given, internal)
	gardenerutils.SyncArchitectureCapabilityFields(internal.Spec, core.CloudProfileSpec{})
	convert(internal, stored)
	return stored
}

func fill(informer cache.SharedIndexInformer, objects ...any) {
	if err := informer.GetStore().Replace(objects, ""); err != nil {
		panic(err)
	}
}
