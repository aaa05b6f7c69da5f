//go:build ci || !cgo || !(darwin || (linux && x11))

package hook

// Prepare returns nil, because this build needs or has no hook.
func Prepare() Attach { return nil }
