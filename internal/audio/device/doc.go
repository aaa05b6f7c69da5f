// Package device opens the system's microphone and speaker. It needs cgo, so only the program with the window
// imports it.
package device
