package invite

import (
	"time"

	"tertulia/chat"
)

const deviceScheme = "tertulia-device:"

// Device is a link code, which links a new device to a person's existing one.
type Device Attach

// String returns the code.
func (d Device) String() string { return Attach(d).write(deviceScheme) }

// ParseDevice reads the first link code in s, as Parse reads an invite. It does not check expiry; the issuing
// device does that.
func ParseDevice(s string) (Device, error) {
	const hint = "A link code begins with %q. On your other device, create one with: tertulia devices link"
	a, err := find(s, form[Attach]{
		scheme:  deviceScheme,
		version: attachVersion,
		article: "a",
		name:    "link code",
		read:    readAttach,
		none:    hint,
	})
	if _, wrong := Parse(s, time.Time{}); err != nil && wrong == nil {
		err = chat.Errorf(chat.CodeInvalid, "This is an invite to a room, not a link code.").
			WithHint(hint, deviceScheme)
	}
	return Device(a), err
}
