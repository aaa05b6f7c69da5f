package desktop

import (
	"errors"

	"golang.org/x/sys/windows"
	"golang.org/x/sys/windows/registry"
)

// Registry locations of the autostart entry. The uninstaller also removes these values.
const (
	runValue = "Tertulia"
	runKey   = `Software\Microsoft\Windows\CurrentVersion\Run`
	// Windows Settings disables an autostart entry by writing a value with an odd first byte under this key.
	approvedKey = `Software\Microsoft\Windows\CurrentVersion\Explorer\StartupApproved\Run`
)

// Autostarts reports whether the desktop runs command when the person logs in.
func Autostarts(command []string) bool {
	run, err := registry.OpenKey(registry.CURRENT_USER, runKey, registry.QUERY_VALUE)
	if err != nil {
		return false
	}
	defer run.Close()
	line, _, err := run.GetStringValue(runValue)
	if err != nil {
		return false
	}
	return line == windows.ComposeCommandLine(command) && !switchedOff()
}

// switchedOff reports whether the user has disabled the autostart entry in Windows Settings.
func switchedOff() bool {
	approved, err := registry.OpenKey(registry.CURRENT_USER, approvedKey, registry.QUERY_VALUE)
	if err != nil {
		return false
	}
	defer approved.Close()
	state, _, err := approved.GetBinaryValue(runValue)
	if err != nil || len(state) == 0 {
		return false
	}
	return state[0]&1 == 1
}

// SetAutostart enables or disables running command at login. Each user has a single autostart entry, so
// enabling replaces any previous command.
func SetAutostart(command []string, on bool) error {
	if err := errors.Join(deleteValue(runKey), deleteValue(approvedKey)); err != nil {
		return err
	}
	if !on {
		return nil
	}
	run, _, err := registry.CreateKey(registry.CURRENT_USER, runKey, registry.SET_VALUE)
	if err != nil {
		return err
	}
	defer run.Close()
	return run.SetStringValue(runValue, windows.ComposeCommandLine(command))
}

// deleteValue removes this program's value from the user's registry key at path. A missing key or value is no error.
func deleteValue(path string) error {
	key, err := registry.OpenKey(registry.CURRENT_USER, path, registry.SET_VALUE)
	if err == nil {
		defer key.Close()
		err = key.DeleteValue(runValue)
	}
	if errors.Is(err, registry.ErrNotExist) {
		return nil
	}
	return err
}
