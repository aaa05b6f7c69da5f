package nat

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"tertulia/p2p/internal/netwatch"
)

const (
	descriptionFormat = `<root xmlns="urn:schemas-upnp-org:device-1-0"><device><serviceList><service>
		<serviceType>urn:schemas-upnp-org:service:WANIPConnection:1</serviceType><controlURL>%s</controlURL>
		</service></serviceList></device></root>`
	envelopeFormat = `<Envelope xmlns="http://schemas.xmlsoap.org/soap/envelope/"><Body>%s</Body></Envelope>`
	faultFormat    = `<Fault><detail><UPnPError><errorCode>%d</errorCode></UPnPError></detail></Fault>`
	entryFormat    = `<r><NewInternalPort>4001</NewInternalPort><NewInternalClient>%s</NewInternalClient>
		<NewEnabled>1</NewEnabled><NewLeaseDuration>0</NewLeaseDuration></r>`
)

// serveUPnP opens a router whose description names controlHost, and that answers mapping requests with answer.
func serveUPnP(t *testing.T, controlHost string, answer func(request string) string) router {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		switch {
		case r.Method == http.MethodGet:
			fmt.Fprintf(w, descriptionFormat, "http://"+strings.Replace(r.Host, "127.0.0.1", controlHost, 1))
		case strings.Contains(string(body), "GetExternalIPAddress"):
			fmt.Fprintf(w, envelopeFormat, "<r><NewExternalIPAddress>1.2.3.4</NewExternalIPAddress></r>")
		default:
			fmt.Fprintf(w, envelopeFormat, answer(string(body)))
		}
	}))
	t.Cleanup(server.Close)
	location, _ := url.Parse(server.URL)
	return openUPnP(t.Context(), location, netip.MustParseAddr("192.168.1.2"))
}

func TestUPnPFallsBackToAPermanentMapping(t *testing.T) {
	r := serveUPnP(t, "127.0.0.1", func(request string) string {
		if strings.Contains(request, "<NewLeaseDuration>0<") {
			return ""
		}
		return fmt.Sprintf(faultFormat, 725)
	})
	if got, err := r.add(t.Context(), port{"tcp", 4001}, 4001); got != 4001 {
		t.Errorf("port %d, error %v", got, err)
	}
}

func TestUPnPUsesAndKeepsAManualMappingToThisNode(t *testing.T) {
	for owner, usable := range map[string]bool{"192.168.1.2": true, "192.168.1.3": false} {
		var deleted atomic.Bool
		r := serveUPnP(t, "127.0.0.1", func(request string) string {
			deleted.Store(strings.Contains(request, "DeletePortMapping"))
			if strings.Contains(request, "GetSpecificPortMappingEntry") {
				return fmt.Sprintf(entryFormat, owner)
			}
			return fmt.Sprintf(faultFormat, upnpConflict)
		})
		_, err := r.add(t.Context(), port{"tcp", 4001}, 4001)
		if err == nil {
			r.remove(t.Context(), port{"tcp", 4001}, 4001)
		}
		if (err == nil) != usable || deleted.Load() {
			t.Errorf("a mapping to %s: error %v, deleted %t", owner, err, deleted.Load())
		}
	}
}

func TestUPnPIgnoresAControlURLAtAnotherHost(t *testing.T) {
	if serveUPnP(t, "localhost", nil) != nil {
		t.Error("the control URL was used")
	}
}

func TestSearchReplyMustComeFromALocalRouterAndLeadToIt(t *testing.T) {
	route := netwatch.Addr{Prefix: netip.MustParsePrefix("192.168.1.2/24")}
	for _, c := range []struct {
		from, host, target string
		want               bool
	}{
		{"192.168.1.1", "192.168.1.1", searchTargets[0], true},
		{"192.168.1.1", "192.168.1.9", searchTargets[0], false},
		{"192.168.2.1", "192.168.2.1", searchTargets[0], false},
		{"192.168.1.1", "%zz", searchTargets[0], false},
		{"192.168.1.1", "192.168.1.1", "urn:schemas-upnp-org:device:MediaServer:1", false},
	} {
		reply := fmt.Appendf(nil, "HTTP/1.1 200 OK\r\nST: %s\r\nLOCATION: http://%s:5000/\r\n\r\n", c.target, c.host)
		if got := locationIn(reply, netip.MustParseAddr(c.from), route); (got != nil) != c.want {
			t.Errorf("%+v: location %v", c, got)
		}
	}
}

func TestOddDescriptionsLeadToThePublicService(t *testing.T) {
	const standard = "urn:schemas-upnp-org:service:WANIPConnection:1"
	for name, c := range map[string]struct {
		encoding, serviceType string
		controls              []string
	}{
		"another encoding":      {"GBK", standard, []string{"/1.2.3.4"}},
		"a false encoding":      {"utf-8", standard, []string{"/1.2.3.4"}},
		"a legacy service name": {"utf-8", "urn:dslforum-org:service:WANPPPConnection:1", []string{"/1.2.3.4"}},
		"the internet is last":  {"utf-8", standard, []string{"/", "/10.9.9.9", "/1.2.3.4"}},
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			fmt.Fprintf(w, `<?xml version="1.0" encoding="%s"?>`, c.encoding)
			if r.Method == http.MethodGet {
				fmt.Fprint(w, "<root><device><friendlyName>\xc2\xb7\xd3\xc9</friendlyName><serviceList>")
				for _, control := range c.controls {
					fmt.Fprintf(w, "<service><serviceType>%s</serviceType><controlURL>%s</controlURL></service>", c.serviceType, control)
				}
				fmt.Fprint(w, "</serviceList></device></root>")
			} else if strings.HasPrefix(r.Header.Get("SOAPAction"), `"`+c.serviceType+"#") {
				fmt.Fprintf(w, envelopeFormat, "<r><NewExternalIPAddress>"+r.URL.Path[1:]+"</NewExternalIPAddress></r>")
			}
		}))
		t.Cleanup(server.Close)
		location, _ := url.Parse(server.URL)
		r := openUPnP(t.Context(), location, netip.MustParseAddr("192.168.1.2"))
		if r == nil {
			t.Errorf("%s: no router", name)
			continue
		}
		if ip, err := r.externalIP(t.Context()); ip.String() != "1.2.3.4" {
			t.Errorf("%s: address %s, error %v", name, ip, err)
		}
	}
}
