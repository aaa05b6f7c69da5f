package desktop

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"time"
)

// OpenFile hands a file to the desktop's program for it. No shell reads its name.
func OpenFile(ctx context.Context, path string) error { return withWholePath(ctx, path, openFile) }

// ShowInFolder shows a file in the desktop's file manager, selected if that can be done.
func ShowInFolder(ctx context.Context, path string) error {
	return withWholePath(ctx, path, showInFolder)
}

// withWholePath calls do with an absolute path, which no program takes for an option or an address.
func withWholePath(ctx context.Context, path string, do func(context.Context, string) error) error {
	whole, err := filepath.Abs(path)
	if err == nil {
		err = do(ctx, whole)
	}
	if err != nil {
		return fmt.Errorf("desktop: open a file: %w", err)
	}
	return nil
}

// launch starts a program, and returns its error if it fails within callWait. It may run until the person closes
// what it has opened, also after this program has ended.
func launch(ctx context.Context, cmd *exec.Cmd) error {
	if err := cmd.Start(); err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	select {
	case err := <-ended:
		return err
	case <-time.After(callWait):
	case <-ctx.Done():
	}
	return nil
}
