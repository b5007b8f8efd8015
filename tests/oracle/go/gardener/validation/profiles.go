package main

import (
	"context"

	corevalidation "github.com/gardener/gardener/pkg/api/core/validation"
	"github.com/gardener/gardener/pkg/apis/core"
	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
	profileregistry "github.com/gardener/gardener/pkg/apiserver/registry/core/cloudprofile"
	"github.com/gardener/gardener/pkg/controllermanager/controller/namespacedcloudprofile"
	"github.com/gardener/gardener/pkg/features"
	profilevalidator "github.com/gardener/gardener/plugin/pkg/namespacedcloudprofile/validator"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apiserver/pkg/admission"
)

// A profileChange creates a CloudProfile, or replaces Old with it.
type profileChange struct {
	Old     *v1beta1.CloudProfile `json:"old"`
	Profile v1beta1.CloudProfile  `json:"profile"`
}

// A namespacedChange is the same for a NamespacedCloudProfile.
type namespacedChange struct {
	Old     *v1beta1.NamespacedCloudProfile `json:"old"`
	Profile v1beta1.NamespacedCloudProfile  `json:"profile"`
	Parent  v1beta1.CloudProfile            `json:"parent"`
}

func allowLifeCycles() {
	if err := features.DefaultFeatureGate.SetFromMap(map[string]bool{string(features.VersionClassificationLifecycle): true}); err != nil {
		panic(err)
	}
}

// judge leaves out one step of the server, which drops expired versions from a new profile before
// it validates.
func (c *profileChange) judge() []complaint {
	allowLifeCycles()
	profile, old := &core.CloudProfile{}, &core.CloudProfile{}
	scheme.Default(&c.Profile)
	convert(&c.Profile, profile)
	if c.Old == nil {
		return complaints(corevalidation.ValidateCloudProfile(profile))
	}
	convert(storedProfile(c.Old), old)
	profileregistry.Strategy.PrepareForUpdate(context.Background(), profile, old)
	return complaints(corevalidation.ValidateCloudProfileUpdate(profile, old))
}

// judge asks the validation and then the admission plugin, whose refusal names no field.
func (c *namespacedChange) judge(g *garden) []complaint {
	allowLifeCycles()
	parent, profile := storedProfile(&c.Parent), &core.NamespacedCloudProfile{}
	fill(g.core.Core().V1beta1().CloudProfiles().Informer(), parent)
	scheme.Default(&c.Profile)
	convert(&c.Profile, profile)
	found := corevalidation.ValidateNamespacedCloudProfile(profile)
	var old runtime.Object
	operation := admission.Create
	if c.Old != nil {
		stored := &core.NamespacedCloudProfile{}
		scheme.Default(c.Old)
		namespacedcloudprofile.MergeCloudProfiles(c.Old, parent.DeepCopy())
		convert(c.Old, stored)
		found, old, operation = corevalidation.ValidateNamespacedCloudProfileUpdate(profile, stored), stored, admission.Update
	}
	if len(found) > 0 {
		return complaints(found)
	}

	plugin := profilevalidator.New()
	plugin.SetCoreInformerFactory(g.core)
	plugin.AssignReadyFunc(func() bool { return true })
	version := v1beta1.SchemeGroupVersion
	attributes := admission.NewAttributesRecord(profile, old, version.WithKind("NamespacedCloudProfile"), profile.Namespace, profile.Name,
		version.WithResource("namespacedcloudprofiles"), "", operation, nil, true, nil)
	if err := plugin.Validate(context.Background(), attributes, nil); err != nil {
		return []complaint{{Type: "Refused", Detail: err.Error()}}
	}
	return []complaint{}
}
