// Serves upstream's node-agent authorizer, a part of gardener-resource-manager, as an authorization
// webhook on loopback.
package main

import (
	"flag"
	"log"
	"net"
	"net/http"
	"os"

	"github.com/gardener/gardener/pkg/resourcemanager/webhook/nodeagentauthorizer"
	webhook "github.com/gardener/gardener/pkg/webhook/authorizer"
	machines "github.com/gardener/machine-controller-manager/pkg/apis/machine/v1alpha1"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2/textlogger"
	"sigs.k8s.io/controller-runtime/pkg/client"
	logf "sigs.k8s.io/controller-runtime/pkg/log"

	"gardener-inplace/gardener/lifeline"
)

// Limits an agent's pod lists to its own node, which is the stricter of the two modes.
const withSelectors = true

func main() {
	lifeline.Hold()
	flags := flag.NewFlagSet("node-agent-authorizer", flag.ExitOnError)
	kubeconfig := flags.String("kubeconfig", "", "Kubeconfig of the cluster with the Machines and the nodes")
	namespace := flags.String("namespace", "", "Namespace of the Machines")
	port := flags.String("port", "", "Port on 127.0.0.1")
	_ = flags.Parse(os.Args[1:])
	logger := textlogger.NewLogger(textlogger.NewConfig())
	logf.SetLogger(logger)

	cluster, err := connect(*kubeconfig)
	if err != nil {
		log.Fatal(err)
	}
	rules := nodeagentauthorizer.NewAuthorizer(logger, cluster, cluster, namespace, withSelectors)
	log.Fatal(http.ListenAndServe(net.JoinHostPort("127.0.0.1", *port), &webhook.Handler{Logger: logger, Authorizer: rules}))
}

func connect(kubeconfig string) (client.Client, error) {
	access, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return nil, err
	}
	// There is no cache, so every review reads from the server. A rate limit would slow the agent
	// down.
	access.QPS = -1
	if err := machines.AddToScheme(scheme.Scheme); err != nil {
		return nil, err
	}
	return client.New(access, client.Options{})
}
