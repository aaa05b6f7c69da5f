//go:build !linux

package spelling

func loadLibrary() *api { return nil }
