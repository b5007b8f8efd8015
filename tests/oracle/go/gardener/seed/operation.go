package main

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/gardener/gardener/pkg/api/core/v1beta1/helper"
	core "github.com/gardener/gardener/pkg/apis/core/v1beta1"
	"github.com/gardener/gardener/pkg/client/kubernetes"
	"github.com/gardener/gardener/pkg/controllerutils"
	"github.com/gardener/gardener/pkg/extensions"
	shoothelper "github.com/gardener/gardener/pkg/gardenlet/controller/shoot/shoot/helper"
	gardenerutils "github.com/gardener/gardener/pkg/utils/gardener"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/cluster"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

const retryAfter = 5 * time.Second

// shootReconciler stands in for gardenlet's, which needs pods. Like that one, it finishes an
// operation before it looks at a newer generation. Gardener:
// pkg/gardenlet/controller/shoot/shoot/reconciler.go.
type shootReconciler struct {
	garden      client.Client
	seed, shoot kubernetes.Interface
}

func (r *shootReconciler) addTo(controllers manager.Manager, garden cluster.Cluster) error {
	changes := source.Kind[client.Object](garden.GetCache(), &core.Shoot{}, &handler.EnqueueRequestForObject{}, predicate.GenerationChangedPredicate{})
	return builder.ControllerManagedBy(controllers).Named("shoot").WatchesRawSource(changes).Complete(r)
}

func (r *shootReconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	shoot := &core.Shoot{}
	if err := r.garden.Get(ctx, request.NamespacedName, shoot); err != nil {
		return reconcile.Result{}, client.IgnoreNotFound(err)
	}
	if shoot.Spec.SeedName == nil || gardenerutils.IsObservedAtLatestGenerationAndSucceeded(shoot) {
		return reconcile.Result{}, nil
	}
	if err := r.begin(ctx, shoot); err != nil {
		return reconcile.Result{}, err
	}
	failure := r.operate(ctx, shoot)
	if err := r.end(ctx, shoot, failure); err != nil {
		return reconcile.Result{}, err
	}
	if failure != nil {
		logf.FromContext(ctx).Error(failure, "Operation failed")
		return reconcile.Result{RequeueAfter: retryAfter}, nil
	}
	if shoot.DeletionTimestamp != nil {
		return reconcile.Result{}, controllerutils.RemoveFinalizers(ctx, r.garden, shoot, core.GardenerName)
	}
	return reconcile.Result{}, nil
}

func (r *shootReconciler) begin(ctx context.Context, shoot *core.Shoot) error {
	if !slices.Contains(shoot.Finalizers, core.GardenerName) {
		if err := controllerutils.AddFinalizers(ctx, r.garden, shoot, core.GardenerName); err != nil {
			return err
		}
	}
	project, _, err := gardenerutils.ProjectAndNamespaceFromReader(ctx, r.garden, shoot.Namespace)
	if err != nil {
		return err
	}
	operation := shoothelper.ComputeOperationType(shoot)
	shoot.Status.LastOperation = &core.LastOperation{Type: operation, State: core.LastOperationStateProcessing, LastUpdateTime: metav1.Now()}
	shoot.Status.TechnicalID = gardenerutils.ComputeTechnicalID(project.Name, shoot)
	shoot.Status.UID = shoot.UID
	shoot.Status.SeedName = shoot.Spec.SeedName
	shoot.Status.Gardener = core.Gardener{Name: "gardenlet"}
	shoot.Status.ObservedGeneration = shoot.Generation
	forgetPoolsWithoutMachines(shoot)
	return r.garden.Status().Update(ctx, shoot)
}

// forgetPoolsWithoutMachines takes removed pools off the pending lists, and all pools of a Shoot
// that hibernates.
func forgetPoolsWithoutMachines(shoot *core.Shoot) {
	if shoot.Status.InPlaceUpdates == nil || shoot.Status.InPlaceUpdates.PendingWorkerUpdates == nil {
		return
	}
	isGone := func(name string) bool {
		isListed := slices.ContainsFunc(shoot.Spec.Provider.Workers, func(pool core.Worker) bool { return pool.Name == name })
		return !isListed || helper.HibernationIsEnabled(shoot)
	}
	pending := shoot.Status.InPlaceUpdates.PendingWorkerUpdates
	pending.AutoInPlaceUpdate = slices.DeleteFunc(pending.AutoInPlaceUpdate, isGone)
	pending.ManualInPlaceUpdate = slices.DeleteFunc(pending.ManualInPlaceUpdate, isGone)
	if len(pending.AutoInPlaceUpdate)+len(pending.ManualInPlaceUpdate) == 0 {
		shoot.Status.InPlaceUpdates = nil
	}
}

func (r *shootReconciler) operate(ctx context.Context, shoot *core.Shoot) error {
	profile, profileErr := gardenerutils.GetCloudProfile(ctx, r.garden, shoot)
	seed := &core.Seed{}
	if err := errors.Join(profileErr, r.garden.Get(ctx, client.ObjectKey{Name: *shoot.Spec.SeedName}, seed)); err != nil {
		return err
	}
	if err := extensions.SyncClusterResourceToSeed(ctx, r.seed.Client(), shoot.Status.TechnicalID, shoot, profile, seed); err != nil {
		return err
	}
	gardenlet, err := r.newBotanist(ctx, shoot.DeepCopy(), profile)
	if err != nil {
		return err
	}
	if shoot.DeletionTimestamp != nil {
		return deleteNodes(ctx, gardenlet)
	}
	return reconcileNodes(ctx, gardenlet)
}

// end reports the result. The patch names only these fields, so the tasks' own changes of the
// status stay.
func (r *shootReconciler) end(ctx context.Context, shoot *core.Shoot, failure error) error {
	patch := client.StrategicMergeFrom(shoot.DeepCopy())
	operation := shoot.Status.LastOperation
	operation.LastUpdateTime = metav1.Now()
	if failure == nil {
		operation.State = core.LastOperationStateSucceeded
		operation.Progress = 100
		shoot.Status.IsHibernated = helper.HibernationIsEnabled(shoot)
		shoot.Status.LastErrors = nil
	} else {
		operation.State = core.LastOperationStateError
		shoot.Status.LastErrors = []core.LastError{{Description: failure.Error()}}
	}
	return r.garden.Status().Patch(ctx, shoot, patch)
}
