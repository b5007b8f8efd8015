package main

import (
	"context"

	"github.com/gardener/gardener/pkg/apis/core"
	"github.com/gardener/gardener/pkg/apis/core/v1beta1"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"gardener-inplace/oracle/protocol"
)

// A timedUpdate has both Shoots as JSON in strings, so that parsing them is part of what is timed.
type timedUpdate struct {
	Old     string `json:"old"`
	Shoot   string `json:"shoot"`
	RoundMs int    `json:"roundMs"`
}

type timing struct {
	// Microseconds is the processor time of one verdict.
	Microseconds float64     `json:"microseconds"`
	Complaints   []complaint `json:"complaints"`
}

// measure times the way from JSON to the verdict of ValidateShootUpdate, which the storage strategy
// calls. A first round fills the caches and grows the heap, and does not count.
func (u *timedUpdate) measure() timing {
	setGate(true)
	old, shoot := []byte(u.Old), []byte(u.Shoot)
	var errors field.ErrorList
	judge := func() {
		errors = strategy.ValidateUpdate(context.Background(), parsed(shoot), parsed(old))
	}
	protocol.TimeRound(judge, u.RoundMs)
	microseconds := protocol.TimeRound(judge, u.RoundMs)
	return timing{Microseconds: microseconds, Complaints: complaints(errors)}
}

// parsed uses the API server's parser, but spares it the first pass that looks for the kind. It
// fills in no defaults, because both Shoots have them already.
func parsed(text []byte) *core.Shoot {
	given, shoot := &v1beta1.Shoot{}, &core.Shoot{}
	if err := json.Unmarshal(text, given); err != nil {
		panic(err)
	}
	convert(given, shoot)
	return shoot
}
