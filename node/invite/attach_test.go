package invite

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/ordering"
)

func sampleAttach() Attach {
	return Attach{
		Node:   Peer{Device: ordering.DeviceKey{6}, Addrs: []string{"/ip4/192.0.2.1/tcp/4001"}},
		Secret: "ABCDEFGHIJKLMNOPQRSTUVWXYZ", Username: "Ána", Expires: noon.Add(time.Hour),
	}
}

func TestAttachLinkRoundTripsAndExpires(t *testing.T) {
	got, err := ParseAttach("here: "+strings.ToUpper(sampleAttach().String())+" bye", noon)
	if err != nil || !reflect.DeepEqual(got, sampleAttach()) {
		t.Fatalf("got %+v, %v", got, err)
	}
	if _, err := ParseAttach(sampleAttach().String(), noon.Add(2*time.Hour)); chat.CodeOf(err) != chat.CodeExpired {
		t.Errorf("expired: %v", err)
	}
}

func TestInviteAndAttachLinkParsersRejectEachOthersLinks(t *testing.T) {
	if _, err := Parse(sampleAttach().String(), noon); err == nil || !strings.Contains(err.Error(), "attach link, not an invite") {
		t.Errorf("an attach link as an invite: %v", err)
	}
	if _, err := ParseAttach(sample().String(), noon); err == nil || !strings.Contains(err.Error(), "invite to a room, not an attach link") {
		t.Errorf("an invite as an attach link: %v", err)
	}
}

func TestSeveralAttachLinksAreReadHoweverTheyArePasted(t *testing.T) {
	one, two := sampleAttach(), sampleAttach()
	two.Node.Device = ordering.DeviceKey{7}
	wrapped := one.String()[:70] + "\n" + one.String()[70:]
	for _, between := range []string{",", "\n", " ", ", and also: "} {
		if got, err := ParseAttachLinks(wrapped+between+two.String(), noon); err != nil || !reflect.DeepEqual(got, []Attach{one, two}) {
			t.Errorf("with %q between them: %+v, %v", between, got, err)
		}
	}
	two.Username = "Bob"
	if _, err := ParseAttachLinks(one.String()+","+two.String(), noon); chat.CodeOf(err) != chat.CodeConflict {
		t.Errorf("links of two people: %v", err)
	}
	for _, wrong := range []string{"", "hello", one.String() + "," + two.String()[:60], strings.Repeat(one.String()+" ", maxAttachLinks+1)} {
		if _, err := ParseAttachLinks(wrong, noon); chat.CodeOf(err) != chat.CodeInvalid {
			t.Errorf("%.80q: %v", wrong, err)
		}
	}
}
