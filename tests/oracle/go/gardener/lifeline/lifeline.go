// Package lifeline ends a program together with the one that started it, whatever ended that one.
package lifeline

import (
	"io"
	"os"
)

// Hold reads standard input, a pipe from the parent, and ends the process once it breaks.
func Hold() {
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		os.Exit(1)
	}()
}
