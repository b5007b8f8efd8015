package main

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/gardener/machine-controller-manager/pkg/util/provider/driver"
	"github.com/gardener/machine-controller-manager/pkg/util/provider/machinecodes/codes"
	"github.com/gardener/machine-controller-manager/pkg/util/provider/machinecodes/status"
)

const (
	scheme = "file:///"
	suffix = ".json"
)

// folder holds a file for each machine that exists. Whoever watches it boots and releases them.
type folder string

func (f folder) file(machine string) string { return filepath.Join(string(f), machine+suffix) }

// CreateMachine writes what the machine has to know of itself; a machine that exists stays as it
// is.
func (f folder) CreateMachine(_ context.Context, asked *driver.CreateMachineRequest) (*driver.CreateMachineResponse, error) {
	name := asked.Machine.Name
	content, err := json.Marshal(map[string]any{"template": asked.Machine.Spec.NodeTemplateSpec, "class": asked.MachineClass})
	if err != nil {
		return nil, internal(err)
	}
	if _, err := os.Stat(f.file(name)); errors.Is(err, fs.ErrNotExist) {
		// A reader must never find half a file.
		draft := filepath.Join(string(f), "."+name)
		if err := errors.Join(os.WriteFile(draft, content, 0o600), os.Rename(draft, f.file(name))); err != nil {
			return nil, internal(err)
		}
	}
	return &driver.CreateMachineResponse{ProviderID: scheme + name, NodeName: name}, nil
}

func (folder) InitializeMachine(context.Context, *driver.InitializeMachineRequest) (*driver.InitializeMachineResponse, error) {
	return nil, status.Error(codes.Unimplemented, "a machine is ready as it is")
}

func (f folder) DeleteMachine(_ context.Context, asked *driver.DeleteMachineRequest) (*driver.DeleteMachineResponse, error) {
	if err := os.Remove(f.file(asked.Machine.Name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, internal(err)
	}
	return &driver.DeleteMachineResponse{}, nil
}

func (f folder) GetMachineStatus(_ context.Context, asked *driver.GetMachineStatusRequest) (*driver.GetMachineStatusResponse, error) {
	name := asked.Machine.Name
	if _, err := os.Stat(f.file(name)); errors.Is(err, fs.ErrNotExist) {
		return nil, status.Error(codes.NotFound, "there is no machine "+name)
	} else if err != nil {
		return nil, internal(err)
	}
	return &driver.GetMachineStatusResponse{ProviderID: scheme + name, NodeName: name}, nil
}

// ListMachines is asked for orphans: machines without a Machine.
func (f folder) ListMachines(context.Context, *driver.ListMachinesRequest) (*driver.ListMachinesResponse, error) {
	files, err := filepath.Glob(f.file("*"))
	if err != nil {
		return nil, internal(err)
	}
	machines := make(map[string]string, len(files))
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), suffix)
		machines[scheme+name] = name
	}
	return &driver.ListMachinesResponse{MachineList: machines}, nil
}

func (folder) GetVolumeIDs(context.Context, *driver.GetVolumeIDsRequest) (*driver.GetVolumeIDsResponse, error) {
	return &driver.GetVolumeIDsResponse{}, nil
}

func internal(err error) error { return status.Error(codes.Internal, err.Error()) }
