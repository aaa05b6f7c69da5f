package mailbox

import (
	"encoding/json"
	"errors"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/host"
	"tertulia/node/internal/parttest"
	"tertulia/node/internal/roomkey"
	"tertulia/ordering"
	"tertulia/p2p/wire"
)

// newMailbox returns a mailbox without a network, and its first link.
func newMailbox(t *testing.T) (*Mailbox, link) {
	t.Helper()
	g := parttest.New(t)
	g.Host.Mailbox = parttest.Must(Claim(t.Context(), g.Host.Store, true))(t)
	m := New(g.Host, g.Rooms, g.Cache, nil)
	m.DiskFits = func(uint64) bool { return true }
	return m, parttest.Must(m.links(t.Context()))(t)[0]
}

// serve is like [Call.Ask], but passes the request directly to m.
func serve[Request, Reply any](t *testing.T, m *Mailbox, from ordering.DeviceKey, c Call[Request, Reply], req Request) (reply Reply, err error) {
	t.Helper()
	answer := m.Serve(t.Context(), from, wire.MailRequest{Call: c.name, Data: parttest.Must(json.Marshal(req))(t)})
	if answer.Refused != "" {
		return reply, Refusal(answer.Refused)
	}
	parttest.Check(t, json.Unmarshal(answer.Data, &reply))
	return reply, nil
}

func TestEncryptedLetterNeedsMailboxSecretAndIsReadableOnlyByRecipient(t *testing.T) {
	box, l := newMailbox(t)
	ana, bob := parttest.New(t).Host, parttest.New(t).Host
	leave := func(secret string, sealed []byte) error {
		return parttest.ErrorOf(serve(t, box, ana.Device, LeaveLetter, Letter{Secret: secret, To: bob.Device, Sealed: sealed}))
	}
	read := func(by ordering.DeviceKey) []byte {
		return parttest.Must(serve(t, box, by, ReadLetter, [32]byte(ana.Device)))(t)
	}
	sealed := parttest.Must(roomkey.EncryptLetter([]byte("hello"), ana.Key, bob.Device))(t)
	if err := leave("guessed", sealed); !errors.Is(err, UnknownLink) {
		t.Errorf("without a link: %v", err)
	}
	if err := leave(l.Secret, make([]byte, 300<<10)); !errors.Is(err, Malformed) {
		t.Errorf("too long: %v", err)
	}
	parttest.Check(t, leave(l.Secret, sealed))
	if got := read(ana.Device); got != nil {
		t.Errorf("another device gets %q", got)
	}
	if text, err := roomkey.DecryptLetter(read(bob.Device), ana.Device, bob.Key); string(text) != "hello" {
		t.Errorf("it reads %q, %v", text, err)
	}
	forged := parttest.Must(roomkey.EncryptLetter([]byte("hello"), box.host.Key, bob.Device))(t)
	if _, err := roomkey.DecryptLetter(forged, ana.Device, bob.Key); !errors.Is(err, roomkey.ErrLetter) {
		t.Errorf("a letter that the mailbox wrote: %v", err)
	}
}

func TestALetterIsDeletedAfterItsRetentionPeriod(t *testing.T) {
	box, l := newMailbox(t)
	from, to := [32]byte{1}, [32]byte{2}
	for days, want := range map[int]string{letterDays - 1: "hello", letterDays + 1: ""} {
		parttest.Must(serve(t, box, from, LeaveLetter, Letter{Secret: l.Secret, To: to, Sealed: []byte("hello")}))(t)
		date := time.Now().AddDate(0, 0, -days).AppendFormat(nil, time.RFC3339)
		parttest.Check(t, box.host.Store.Put(t.Context(), host.SettingLetterDate+between(from, to), date))
		parttest.Check(t, box.expireLetters(t.Context()))
		if got := parttest.Must(serve(t, box, to, ReadLetter, from))(t); string(got) != want {
			t.Errorf("after %d days, the letter is %q", days, got)
		}
	}
}

func TestTheLastTenthOfAQuotaIsReservedForEntries(t *testing.T) {
	box, l := newMailbox(t)
	parttest.Check(t, box.SetLimits(t.Context(), "", chat.MailboxLimits{Bytes: 1000}))
	for used, want := range map[int]chat.Fullness{899: "", 900: chat.FullForFiles, 999: chat.FullForFiles, 1000: chat.FullForAll} {
		k := newStoredRoom(record{Link: l.ID}, used)
		if got, fits := box.fullness(k), box.fits(k, 1); got != want || fits != (want == "") {
			t.Errorf("with %d bytes used, the fullness is %q, want %q; a file fits: %t", used, got, want, fits)
		}
	}
}

func TestATrialRoomHasASmallQuotaAndTakesNoFiles(t *testing.T) {
	box, _ := newMailbox(t)
	for used, want := range map[int]chat.Fullness{0: "", trialBytes - 1: "", trialBytes: chat.FullForAll} {
		k := newStoredRoom(record{}, used)
		if got, fits := box.fullness(k), box.fits(k, 1); got != want || fits {
			t.Errorf("with %d bytes used, the fullness is %q, want %q; a file fits: %t", used, got, want, fits)
		}
	}
}
