// Runs gardener-node-agent's controllers for configs, tokens and the heartbeat on a node whose root
// file system is a folder.
package main

import (
	"context"
	"flag"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"time"

	nodeagenthelper "github.com/gardener/gardener/pkg/api/config/nodeagent/v1alpha1/helper"
	nodeagentconfig "github.com/gardener/gardener/pkg/apis/config/nodeagent/v1alpha1"
	"github.com/gardener/gardener/pkg/nodeagent"
	containerd "github.com/gardener/gardener/pkg/nodeagent/containerd/fake"
	"github.com/gardener/gardener/pkg/nodeagent/controller/healthcheck"
	"github.com/gardener/gardener/pkg/nodeagent/controller/lease"
	"github.com/gardener/gardener/pkg/nodeagent/controller/operatingsystemconfig"
	"github.com/gardener/gardener/pkg/nodeagent/controller/token"
	registry "github.com/gardener/gardener/pkg/nodeagent/registry/fake"
	"github.com/spf13/afero"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/klog/v2/textlogger"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	logf "sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/yaml"

	"gardener-inplace/gardener/lifeline"
)

type settings struct {
	root, hostName, systemctl string
}

func main() {
	lifeline.Hold()
	var node settings
	// controller-runtime has a flag of its own for the kubeconfig.
	flags := flag.NewFlagSet("node-agent", flag.ExitOnError)
	flags.StringVar(&node.root, "root", "", "Folder that is the node's root file system")
	flags.StringVar(&node.hostName, "host-name", "", "Name of the node's host, and of its machine")
	flags.StringVar(&node.systemctl, "systemctl", "", "Program that stands in for systemctl")
	containerdProgram := flags.String("containerd", "", "Program that stands in for containerd")
	commandPrefix := flags.String("command-prefix", "env", "Program that runs the OS update command")
	kubeconfig := flags.String("kubeconfig", "", "Kubeconfig file")
	flags.StringVar(&healthcheck.DefaultKubeletHealthEndpoint, "kubelet-health", healthcheck.DefaultKubeletHealthEndpoint, "URL")
	// Minutes of a real machine are seconds here.
	operatingsystemconfig.KubeletHealthCheckRetryInterval = 200 * time.Millisecond
	operatingsystemconfig.OSUpdateRetryInterval = time.Second
	_ = flags.Parse(os.Args[1:])
	operatingsystemconfig.Exec = func(ctx context.Context, _ string, args ...string) ([]byte, error) {
		return exec.CommandContext(ctx, *containerdProgram, args...).Output()
	}
	operatingsystemconfig.ExecCommandCombinedOutput = func(ctx context.Context, command string, args ...string) ([]byte, error) {
		return exec.CommandContext(ctx, *commandPrefix, append([]string{command}, args...)...).CombinedOutput()
	}
	logf.SetLogger(textlogger.NewLogger(textlogger.NewConfig()))

	access, err := clientcmd.BuildConfigFromFlags("", *kubeconfig)
	if err != nil {
		log.Fatal(err)
	}
	// Programs that the agent starts find the node by it.
	if err := os.Setenv("INPLACE_ROOT", node.root); err != nil {
		log.Fatal(err)
	}
	if err := run(node, rest.AddUserAgent(access, "gardener-node-agent")); err != nil {
		log.Fatal(err)
	}
}

// run ends without an error where the agent asks to be started again.
func run(node settings, access *rest.Config) error {
	ctx, cancel := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	defer cancel()
	files := afero.Afero{Fs: afero.NewBasePathFs(afero.NewOsFs(), node.root)}
	config, err := readConfig(files)
	if err != nil {
		return err
	}
	direct, err := client.New(access, client.Options{})
	if err != nil {
		return err
	}
	registered, err := nodeagent.FetchNodeByHostName(ctx, direct, node.hostName)
	if err != nil {
		return err
	}
	nodeName := ""
	if registered != nil {
		nodeName = registered.Name
	}
	manager, err := newManager(ctx, access, watched{secret: config.OperatingSystemConfig.SecretName, hostName: node.hostName, nodeName: nodeName})
	if err != nil {
		return err
	}
	if err := files.MkdirAll(nodeagentconfig.TempDir, 0o700); err != nil {
		return err
	}
	// A key rotation asks the token controller to fetch the tokens again.
	rotations := make(chan event.TypedGenericEvent[*corev1.Secret])
	tokens := &token.Reconciler{Config: config.Token, FS: files}
	if err := tokens.AddToManager(manager, rotations); err != nil {
		return err
	}
	if nodeName != "" {
		// The cache holds only this node, so the predicate lets everything pass.
		if err := new(lease.Reconciler).AddToManager(manager, predicate.Funcs{}); err != nil {
			return err
		}
	}
	reconciler := &operatingsystemconfig.Reconciler{
		Config:                 config.OperatingSystemConfig,
		ConfigDir:              nodeagentconfig.BaseDir,
		Channel:                rotations,
		TokenSecretSyncConfigs: config.Token.SyncConfigs,
		HostName:               node.hostName,
		NodeName:               nodeName,
		MachineName:            node.hostName,
		CancelContext:          cancel,
		FS:                     files,
		DBus:                   newSystemd(node.systemctl),
		ContainerdClient:       containerd.NewClient(),
		Extractor:              registry.NewExtractor(files, "/images"),
	}
	if err := reconciler.AddToManager(ctx, manager); err != nil {
		return err
	}
	return manager.Start(ctx)
}

// readConfig reads the file that the operating system config itself keeps: a new Kubernetes version
// arrives there first.
func readConfig(files afero.Afero) (nodeagentconfig.ControllerConfiguration, error) {
	content, err := files.ReadFile(nodeagenthelper.GetDefaultConfigFilePath())
	if err != nil {
		return nodeagentconfig.ControllerConfiguration{}, err
	}
	var config nodeagentconfig.NodeAgentConfiguration
	err = yaml.Unmarshal(content, &config)
	nodeagentconfig.SetObjectDefaults_NodeAgentConfiguration(&config)
	return config.Controllers, err
}
