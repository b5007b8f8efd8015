package main

import (
	"context"

	"github.com/gardener/gardener/pkg/api/indexer"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

type watched struct {
	secret, hostName string
	// nodeName is empty until the kubelet has registered the node.
	nodeName string
}

// newManager follows what the agent may see: its Secret, its own Node and, once that is registered,
// the pods on it.
func newManager(ctx context.Context, access *rest.Config, node watched) (manager.Manager, error) {
	named := func(name string) fields.Selector { return fields.OneTermEqualSelector(metav1.ObjectNameField, name) }
	ownNode := cache.ByObject{Label: labels.SelectorFromSet(labels.Set{corev1.LabelHostname: node.hostName})}
	if node.nodeName != "" {
		ownNode = cache.ByObject{Field: named(node.nodeName)}
	}
	followed := map[client.Object]cache.ByObject{
		&corev1.Secret{}: {Namespaces: map[string]cache.Config{metav1.NamespaceSystem: {}}, Field: named(node.secret)},
		&corev1.Node{}:   ownNode,
	}
	if node.nodeName != "" {
		followed[&corev1.Pod{}] = cache.ByObject{Field: fields.OneTermEqualSelector(indexer.PodNodeName, node.nodeName)}
	}
	created, err := manager.New(access, manager.Options{
		Cache:   cache.Options{ByObject: followed},
		Metrics: metricsserver.Options{BindAddress: "0"},
	})
	if err != nil || node.nodeName == "" {
		return created, err
	}
	return created, indexer.AddPodNodeName(ctx, created.GetFieldIndexer())
}
