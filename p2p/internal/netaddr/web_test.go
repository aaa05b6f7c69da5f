package netaddr

import (
	"slices"
	"testing"

	ma "github.com/multiformats/go-multiaddr"
)

func TestManyInterfacesDoNotDisplaceTheWebAddress(t *testing.T) {
	web := ma.StringCast("/dns/box.example.org/tcp/443/tls/ws")
	local := slices.Repeat([]ma.Multiaddr{ma.StringCast("/ip4/10.0.0.1/tcp/1")}, 2*MaxAddrs)
	if got := limit(nil, local, []ma.Multiaddr{web}); len(got) != MaxAddrs || !slices.ContainsFunc(got, web.Equal) {
		t.Errorf("announced %v", got)
	}
}

func TestWebURLBecomesAMultiaddrThatIsNeverNear(t *testing.T) {
	for url, want := range map[string]string{
		"https://box.example.org":       "/dns/box.example.org/tcp/443/tls/ws",
		"http://127.0.0.1":              "/ip4/127.0.0.1/tcp/80/ws",
		"https://[2001:db8::1]:8443":    "/ip6/2001:db8::1/tcp/8443/tls/ws",
		"https://box.example.org/chat":  "",
		"https://box.example.org:70000": "",
		"ftp://box.example.org":         "",
		"https://":                      "",
	} {
		got, err := FromWebURL(url)
		if got.String() != want || (err != nil) != (want == "") {
			t.Errorf("%s: %q, error %v; want %q", url, got, err, want)
		}
		if err == nil && IsNear(got) {
			t.Errorf("%s is near", got)
		}
	}
}
