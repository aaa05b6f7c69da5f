package ordering

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

func longestMailbox() Decision {
	name := strings.Repeat("n", MaxName)
	addrs := slices.Repeat([]string{strings.Repeat("a", MaxMailboxAddr)}, MaxMailboxAddrs)
	return Decision{Deed: Mailbox, By: name, Device: DeviceKey{7}, Name: name, On: true, Addrs: addrs}
}

func TestMailboxDecisionEncodingRoundTrips(t *testing.T) {
	for _, want := range []Decision{
		longestMailbox(),
		{Deed: Mailbox, By: "Ana", Device: DeviceKey{7}, Name: "box"},
		{Deed: Settle, By: "Ana", Device: DeviceKey{7}, Name: "box", On: true},
	} {
		b := want.Encode()
		if got, err := DecodeDecision(b); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, %v, want %+v", got, err, want)
		}
		for end := range b {
			if _, err := DecodeDecision(b[:end]); err == nil {
				t.Errorf("%d of %d bytes are read", end, len(b))
			}
		}
	}
}

func TestAMailboxWithTooManyOrTooLongAddressesIsRefused(t *testing.T) {
	for _, addrs := range [][]string{slices.Repeat([]string{"a"}, MaxMailboxAddrs+1), {strings.Repeat("a", MaxMailboxAddr+1)}} {
		d := Decision{Deed: Mailbox, By: "Ana", Name: "box", On: true, Addrs: addrs}
		if _, err := DecodeDecision(d.Encode()); err == nil {
			t.Errorf("%q are read", addrs)
		}
	}
}

func TestIncludesAndExcludesAreSetOnlyByMailboxAddAndRemove(t *testing.T) {
	box := DeviceKey{7}
	for _, deed := range []AdminAction{Mailbox, Settle} {
		for _, on := range []bool{true, false} {
			e := &Entry{Kind: LineDecision, Body: Decision{Deed: deed, By: "Ana", Device: box, Name: "box", On: on}.Encode()}
			in, includes := e.Includes()
			out, excludes := e.Excludes()
			_, removes := e.Removes()
			if removes || includes != (deed == Mailbox && on) || excludes != (deed == Mailbox && !on) || includes && in != box || excludes && out != box {
				t.Errorf("deed %d, on %t: includes %t, excludes %t, removes a member %t", deed, on, includes, excludes, removes)
			}
		}
	}
}
