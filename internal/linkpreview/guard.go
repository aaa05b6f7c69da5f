package linkpreview

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"syscall"

	"code.dny.dev/ssrf"
)

// client checks each address when it connects, after name resolution, so neither a redirect nor a DNS answer can lead
// past the check. It sends no cookies, credentials or referrer, and keeps no connection.
var client = &http.Client{
	Transport: &http.Transport{
		DialContext:            (&net.Dialer{Control: checkAddress}).DialContext,
		Proxy:                  refuseProxy,
		DisableKeepAlives:      true,
		MaxResponseHeaderBytes: maxHeaderBytes,
	},
	CheckRedirect: checkRedirect,
}

// checkRedirect limits the number of redirects, and removes the credentials and the referrer from the next request.
func checkRedirect(next *http.Request, via []*http.Request) error {
	if len(via) > maxRedirects {
		return errors.New("too many redirects")
	}
	next.URL.User = nil
	next.Header.Del("Referer")
	return nil
}

var specialPurpose = ssrf.New()

// checkAddress refuses the special-purpose address ranges, ports other than 80 and 443, and the networks that this
// computer is attached to. The devices of a home or a campus may have public addresses, especially with IPv6.
func checkAddress(network, address string, conn syscall.RawConn) error {
	if err := specialPurpose.Safe(network, address, conn); err != nil {
		return err
	}
	to, err := netip.ParseAddrPort(address)
	if err != nil {
		return err
	}
	attached, err := net.InterfaceAddrs()
	if err != nil {
		return err
	}
	for _, a := range attached {
		if n, ok := a.(*net.IPNet); ok && n.Contains(to.Addr().AsSlice()) {
			return fmt.Errorf("%w: %s is on a local network", ssrf.ErrProhibitedIP, to.Addr())
		}
	}
	return nil
}

// refuseProxy fails a request for which the environment names a proxy. Through the proxy the address could not be
// checked, and going around the proxy could reveal an address that the user hides.
func refuseProxy(r *http.Request) (*url.URL, error) {
	if proxy, err := http.ProxyFromEnvironment(r); proxy != nil || err != nil {
		return nil, errors.New("a proxy is configured")
	}
	return nil, nil
}
