package protocol

import (
	"syscall"
	"time"
)

// TimeRound is the processor time of one call in microseconds, over as many calls as fit into a
// round. The benchmark times our side in the same way.
func TimeRound(work func(), roundMs int) float64 {
	round := time.Duration(roundMs) * time.Millisecond
	begun, before := time.Now(), processorTime()
	calls, batch := 0, 1
	for elapsed := time.Duration(0); elapsed < round; elapsed = time.Since(begun) {
		for range batch {
			work()
		}
		calls += batch
		if time.Since(begun) < round/10 {
			batch *= 2
		}
	}
	return float64((processorTime() - before).Nanoseconds()) / 1e3 / float64(calls)
}

func processorTime() time.Duration {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
		panic(err)
	}
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
