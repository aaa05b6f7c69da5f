package nat

import (
	"context"
	"regexp"
	"strconv"

	"github.com/huin/goupnp/soap"
)

// wanServiceType matches the UPnP connection services. Some routers still use the names of the DSL Forum.
var wanServiceType = regexp.MustCompile(`^urn:(schemas-upnp-org|dslforum-org):service:WAN(IP|PPP)Connection:\d+$`)

// wanService has the actions that all connection services share. goupnp's own clients each work with a single service type.
type wanService struct {
	client      soap.SOAPClient
	serviceType string
}

// mappingKey has the arguments that identify a mapping. In all arguments, the order of the fields is significant.
type mappingKey struct{ NewRemoteHost, NewExternalPort, NewProtocol string }

// mappingEntry is the router's description of a mapping.
type mappingEntry struct {
	NewInternalPort           uint16
	NewInternalClient         string
	NewEnabled                string
	NewPortMappingDescription string
}

func keyOf(protocol string, external uint16) *mappingKey {
	return &mappingKey{NewExternalPort: strconv.Itoa(int(external)), NewProtocol: protocol}
}

func (s *wanService) externalAddress(ctx context.Context) (string, error) {
	var reply struct{ NewExternalIPAddress string }
	err := s.client.PerformActionCtx(ctx, s.serviceType, "GetExternalIPAddress", nil, &reply)
	return reply.NewExternalIPAddress, err
}

// addMapping forwards the port of key to a port at client. With 0 seconds, the mapping is permanent.
func (s *wanService) addMapping(ctx context.Context, key *mappingKey, client string, internal uint16, seconds int) error {
	return s.client.PerformActionCtx(ctx, s.serviceType, "AddPortMapping", &struct {
		NewRemoteHost, NewExternalPort, NewProtocol             string
		NewInternalPort, NewInternalClient                      string
		NewEnabled, NewPortMappingDescription, NewLeaseDuration string
	}{
		NewExternalPort:           key.NewExternalPort,
		NewProtocol:               key.NewProtocol,
		NewInternalPort:           strconv.Itoa(int(internal)),
		NewInternalClient:         client,
		NewEnabled:                "1",
		NewPortMappingDescription: mappingName,
		NewLeaseDuration:          strconv.Itoa(seconds),
	}, nil)
}

func (s *wanService) deleteMapping(ctx context.Context, key *mappingKey) error {
	return s.client.PerformActionCtx(ctx, s.serviceType, "DeletePortMapping", key, nil)
}

func (s *wanService) mapping(ctx context.Context, key *mappingKey) (entry mappingEntry, err error) {
	err = s.client.PerformActionCtx(ctx, s.serviceType, "GetSpecificPortMappingEntry", key, &entry)
	return entry, err
}
