package nat

import (
	"cmp"
	"context"
	"encoding/xml"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"net/url"
	"strings"

	"github.com/huin/goupnp"
	igd "github.com/huin/goupnp/dcps/internetgateway2"
	"github.com/huin/goupnp/soap"
)

const (
	maxUPnPReply = 256 << 10  // bytes
	mappingName  = "Tertulia" // shown in the router's settings

	upnpConflict = 718 // the error code for an external port that is mapped already
)

// wanService has the actions that the three kinds of UPnP connection service share.
type wanService interface {
	GetExternalIPAddressCtx(ctx context.Context) (string, error)
	AddPortMappingCtx(ctx context.Context, remote string, external uint16, protocol string,
		internal uint16, client string, enabled bool, name string, seconds uint32) error
	DeletePortMappingCtx(ctx context.Context, remote string, external uint16, protocol string) error
	GetSpecificPortMappingEntryCtx(ctx context.Context, remote string, external uint16, protocol string) (
		internal uint16, client string, enabled bool, name string, seconds uint32, err error)
}

// upnpRouter speaks the UPnP Internet Gateway Device protocol.
type upnpRouter struct {
	service wanService
	client  string        // this computer's IP address
	manual  map[port]bool // ports that somebody else has forwarded to this node, and that must stay
}

// openUPnP returns the router that is described at location, or nil if it has no active connection service.
func openUPnP(ctx context.Context, location *url.URL, own netip.Addr) router {
	client := http.Client{Transport: routerTransport{location.Hostname()}}
	root, err := describe(ctx, &client, location)
	if err != nil {
		return nil
	}
	for _, service := range wanServices(root, client) {
		r := upnpRouter{service, own.String(), map[port]bool{}}
		if ip, err := r.externalIP(ctx); err == nil && ip.IsGlobalUnicast() {
			return r
		}
	}
	return nil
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

func wanServices(root *goupnp.RootDevice, client http.Client) (services []wanService) {
	root.Device.VisitServices(func(s *goupnp.Service) {
		c := goupnp.ServiceClient{SOAPClient: &soap.SOAPClient{EndpointURL: s.ControlURL.URL, HTTPClient: client}}
		switch s.ServiceType {
		case igd.URN_WANIPConnection_1:
			services = append(services, &igd.WANIPConnection1{ServiceClient: c})
		case igd.URN_WANIPConnection_2:
			services = append(services, &igd.WANIPConnection2{ServiceClient: c})
		case igd.URN_WANPPPConnection_1:
			services = append(services, &igd.WANPPPConnection1{ServiceClient: c})
		}
	})
	return services
}

func (r upnpRouter) externalIP(ctx context.Context) (netip.Addr, error) {
	text, err := r.service.GetExternalIPAddressCtx(ctx)
	ip, _ := netip.ParseAddr(text) // the text is empty while the router is offline
	return ip, err
}

func (r upnpRouter) add(ctx context.Context, p port, wanted uint16) (uint16, error) {
	protocol := strings.ToUpper(p.protocol)
	request := func(seconds uint32) error {
		return r.service.AddPortMappingCtx(ctx, "", wanted, protocol, p.number, r.client, true, mappingName, seconds)
	}
	err := request(leaseSeconds)
	if fault, ok := errors.AsType[*soap.SOAPFaultError](err); ok && fault.Detail.UPnPError.Errorcode != upnpConflict {
		err = request(0) // some routers accept only permanent mappings, and say so with various codes
	}
	if err == nil {
		delete(r.manual, p)
		return wanted, nil
	}
	// Some routers report a conflict even if the existing mapping leads to this node.
	internal, client, enabled, name, _, lookupErr := r.service.GetSpecificPortMappingEntryCtx(ctx, "", wanted, protocol)
	leadsHere := enabled && client == r.client && internal == p.number
	if lookupErr != nil || !leadsHere {
		return 0, err
	}
	r.manual[p] = name != mappingName
	return wanted, nil
}

func (r upnpRouter) remove(ctx context.Context, p port, external uint16) {
	if !r.manual[p] {
		_ = r.service.DeletePortMappingCtx(ctx, "", external, strings.ToUpper(p.protocol))
	}
}

// routerTransport sends HTTP requests to one host only, without a proxy, and limits the size of the replies.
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
	response.Body = http.MaxBytesReader(nil, response.Body, maxUPnPReply)
	return response, nil
}
