package desktop

import (
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"time"
)

// OpenFile opens a file in the desktop's default application. The path is not passed through a shell.
func OpenFile(ctx context.Context, path string) error { return withAbsolutePath(ctx, path, openFile) }

// ShowInFolder shows a file in the desktop's file manager, and selects it if possible.
func ShowInFolder(ctx context.Context, path string) error {
	return withAbsolutePath(ctx, path, showInFolder)
}

// withAbsolutePath calls do with the absolute form of path, so that no program can mistake it for a flag or a
// URL.
func withAbsolutePath(ctx context.Context, path string, do func(context.Context, string) error) error {
	absolute, err := filepath.Abs(path)
	if err == nil {
		err = do(ctx, absolute)
	}
	if err != nil {
		return fmt.Errorf("desktop: open a file: %w", err)
	}
	return nil
}

// launch starts cmd and returns its error if it fails within callTimeout. Otherwise the process keeps running
// until the user closes it, and may outlive this program.
func launch(ctx context.Context, cmd *exec.Cmd) error {
	if err := cmd.Start(); err != nil {
		return err
	}
	ended := make(chan error, 1)
	go func() { ended <- cmd.Wait() }()
	select {
	case err := <-ended:
		return err
	case <-time.After(callTimeout):
	case <-ctx.Done():
	}
	return nil
}
