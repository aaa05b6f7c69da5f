//go:build !cgo || ci

package device

import "tertulia/internal/audio"

// System returns nil, because this build has no access to audio devices.
func System() audio.Device { return nil }

// WithMicrophone returns nil, like System.
func WithMicrophone(string) audio.Device { return nil }

// Microphones returns no names.
func Microphones() []string { return nil }
