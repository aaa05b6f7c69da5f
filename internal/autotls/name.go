package autotls

import (
	"errors"
	"strings"

	"golang.org/x/net/idna"
)

// ParseName returns the lower-case ASCII form of a DNS name for which the TLS-ALPN-01 challenge can work.
// An error's text completes a sentence that begins with the name.
func ParseName(text string) (string, error) {
	switch {
	case strings.Contains(text, "/"):
		return "", errors.New("is a URL, not a DNS name")
	case strings.Contains(text, "*"):
		return "", errors.New("is a wildcard, not one DNS name")
	case strings.Count(text, ":") > 1: // IPv6
		return "", errIPAddress
	case strings.Contains(text, ":"):
		return "", errors.New("has a port")
	}
	strict := idna.New(idna.MapForLookup(), idna.BidiRule(), idna.VerifyDNSLength(true))
	name, err := strict.ToASCII(strings.TrimSuffix(text, "."))
	lastDot := strings.LastIndexByte(name, '.')
	switch {
	case err != nil || lastDot == len(name)-1:
		return "", errors.New("is not a valid DNS name")
	case lastDot < 0:
		return "", errors.New("is not a full DNS name")
	case strings.Trim(name[lastDot+1:], "0123456789") == "": // the last label is a number, as in IPv4
		return "", errIPAddress
	}
	return name, nil
}

var errIPAddress = errors.New("is an IP address, not a DNS name")
