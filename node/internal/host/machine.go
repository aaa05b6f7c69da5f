package host

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"os"
	"os/exec"
	"regexp"
	"runtime"
	"sync"
	"time"
)

// MachineID returns a hash that identifies this computer: of the system's machine ID, of a Mac's hardware UUID, or else of
// the hostname.
var MachineID = sync.OnceValue(func() string {
	for _, path := range []string{"/etc/machine-id", "/var/lib/dbus/machine-id"} {
		if b, err := os.ReadFile(path); err == nil && len(b) > 8 {
			return digest(b)
		}
	}
	if runtime.GOOS == "darwin" { // a Mac's hostname can change with the network
		if uuid := platformUUID(); uuid != nil {
			return digest(uuid)
		}
	}
	return hostnameID()
})

// isThisMachine reports whether a stored machine ID is of this computer. Versions up to 0.4.0 identify a Mac by its hostname.
func isThisMachine(id string) bool {
	return id == MachineID() || runtime.GOOS == "darwin" && id == hostnameID()
}

func hostnameID() string {
	name, _ := os.Hostname() // empty on error
	return digest([]byte(name))
}

const ioregTimeout = 5 * time.Second

var platformUUIDLine = regexp.MustCompile(`"IOPlatformUUID" = "([0-9A-Fa-f-]+)"`)

// platformUUID returns the hardware UUID of a Mac, or nil.
func platformUUID() []byte {
	ctx, cancel := context.WithTimeout(context.Background(), ioregTimeout)
	defer cancel()
	out, err := exec.CommandContext(ctx, "/usr/sbin/ioreg", "-rd1", "-c", "IOPlatformExpertDevice").Output()
	match := platformUUIDLine.FindSubmatch(out)
	if err != nil || match == nil {
		return nil
	}
	return match[1]
}

func digest(b []byte) string {
	h := sha256.Sum256(append([]byte("tertulia machine v1\x00"), b...))
	return hex.EncodeToString(h[:16])
}
