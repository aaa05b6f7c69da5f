package nat

import (
	"bytes"
	"cmp"
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/netip"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/huin/goupnp"
	"github.com/huin/goupnp/soap"

	"tertulia/p2p/internal/netaddr"
)

const (
	maxUPnPReply = 256 << 10  // bytes
	mappingName  = "Tertulia" // shown in the router's settings

	upnpConflict = 718 // the error code for an external port that is mapped already
)

// upnpRouter speaks the UPnP Internet Gateway Device protocol.
type upnpRouter struct {
	service *wanService
	client  string        // this computer's IP address
	manual  map[port]bool // ports that somebody else has forwarded to this node, and that must stay
}

// openUPnP returns the router that is described at location, or nil if it has no active connection service. It prefers a
// service with a public address, because another may lead to the provider's network for television or maintenance.
func openUPnP(ctx context.Context, location *url.URL, own netip.Addr) (found router) {
	client := http.Client{Transport: routerTransport{location.Hostname()}}
	root, err := describe(ctx, &client, location)
	if err != nil {
		return nil
	}
	for _, service := range wanServices(root, client) {
		r := upnpRouter{service, own.String(), map[port]bool{}}
		ip, _ := r.externalIP(ctx) // the zero value after an error
		if netaddr.IsPublicIP(ip) {
			return r
		}
		if found == nil && ip.IsGlobalUnicast() {
			found = r
		}
	}
	return found
}

// describe reads a device description. goupnp would do so through the environment's proxy, and without a size limit.
func describe(ctx context.Context, client *http.Client, location *url.URL) (*goupnp.RootDevice, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, location.String(), nil)
	if err != nil {
		return nil, err
	}
	response, err := client.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	var root goupnp.RootDevice
	if err := xml.NewDecoder(response.Body).Decode(&root); err != nil {
		return nil, err
	}
	base, err := url.Parse(cmp.Or(root.URLBaseStr, location.String()))
	if err != nil {
		return nil, err
	}
	root.SetURLBase(base)
	return &root, nil
}

func wanServices(root *goupnp.RootDevice, client http.Client) (services []*wanService) {
	root.Device.VisitServices(func(s *goupnp.Service) {
		if serviceType := strings.TrimSpace(s.ServiceType); wanServiceType.MatchString(serviceType) {
			services = append(services, &wanService{soap.SOAPClient{EndpointURL: s.ControlURL.URL, HTTPClient: client}, serviceType})
		}
	})
	return services
}

func (r upnpRouter) externalIP(ctx context.Context) (netip.Addr, error) {
	text, err := r.service.externalAddress(ctx)
	ip, _ := netip.ParseAddr(strings.TrimSpace(text)) // the text is empty while the router is offline
	return ip, err
}

func (r upnpRouter) add(ctx context.Context, p port, wanted uint16) (uint16, error) {
	key := keyOf(strings.ToUpper(p.protocol), wanted)
	err := r.service.addMapping(ctx, key, r.client, p.number, leaseSeconds)
	if fault, ok := errors.AsType[*soap.SOAPFaultError](err); ok && fault.Detail.UPnPError.Errorcode != upnpConflict {
		// Some routers accept only permanent mappings, and say so with various codes.
		err = r.service.addMapping(ctx, key, r.client, p.number, 0)
	}
	if err == nil {
		delete(r.manual, p)
		return wanted, nil
	}
	// Some routers report a conflict even if the existing mapping leads to this node.
	entry, lookupErr := r.service.mapping(ctx, key)
	enabled, _ := soap.UnmarshalBoolean(entry.NewEnabled) // false if malformed
	leadsHere := enabled && entry.NewInternalClient == r.client && entry.NewInternalPort == p.number
	if lookupErr != nil || !leadsHere {
		return 0, err
	}
	r.manual[p] = entry.NewPortMappingDescription != mappingName
	return wanted, nil
}

func (r upnpRouter) remove(ctx context.Context, p port, external uint16) {
	if !r.manual[p] {
		_ = r.service.deleteMapping(ctx, keyOf(strings.ToUpper(p.protocol), external))
	}
}

// routerTransport sends HTTP requests to one host only, without a proxy. It limits the size of the replies, and reduces
// them to ASCII.
type routerTransport struct{ host string }

// RoundTrip implements http.RoundTripper.
func (t routerTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	if request.URL.Hostname() != t.host {
		return nil, fmt.Errorf("nat: the router at %s refers to another host", t.host)
	}
	direct := http.Transport{DisableKeepAlives: true, MaxResponseHeaderBytes: maxUPnPReply}
	response, err := direct.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(http.MaxBytesReader(nil, response.Body, maxUPnPReply))
	if err != nil {
		return nil, err
	}
	response.Body = io.NopCloser(bytes.NewReader(asASCII(body)))
	return response, nil
}

var xmlDeclaration = regexp.MustCompile(`<\?xml[^>]*>`)

// asASCII removes the declaration and all bytes beyond ASCII from an XML document. Routers use many encodings for their names,
// often not the declared one, and encoding/xml accepts only valid UTF-8. All values that this package reads are ASCII.
func asASCII(document []byte) []byte {
	document = slices.DeleteFunc(document, func(b byte) bool { return b >= utf8.RuneSelf })
	return xmlDeclaration.ReplaceAll(document, nil)
}
