package invite

import (
	"net/netip"
	"reflect"
	"testing"
)

func TestInviteParsesWithOrWithoutItsInternetSection(t *testing.T) {
	link := sample()
	link.Internet = true
	link.DHTNodes = []netip.AddrPort{netip.MustParseAddrPort("192.0.2.7:6881")}
	link.Ticket = "\x00\xff ticket"
	text := link.String()
	if got, err := Parse(text+" see you", noon); err != nil || !reflect.DeepEqual(got, link) {
		t.Fatalf("got %+v, %v", got, err)
	}
	for end := len(sample().String()); end < len(text); end++ {
		if got, err := Parse(text[:end], noon); err != nil || !reflect.DeepEqual(got, sample()) {
			t.Errorf("cut after %d letters: %+v, %v", end, got, err)
		}
	}
}
