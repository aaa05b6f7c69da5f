package web

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"tertulia/chat"
	"tertulia/internal/web/view"
	"tertulia/internal/web/webtest"
	"tertulia/storage/backup"
	"tertulia/storage/datakey"
)

// acted is the answer to the call "act".
type acted struct {
	ID                 int
	Error              *webtest.Refusal
	Text, Room, Backup string
	Dialog             *view.Dialog
	Path               []string
}

// act takes the actions of a path. It skips the page's other frames, so the page's rows are outdated afterwards.
func (p phone) act(subject object, values object, path ...string) acted {
	p.t.Helper()
	const id = 1000
	c := object{"id": id, "call": "act", "path": path, "values": values}
	maps.Copy(c, subject)
	if err := p.Say(c); err != nil {
		p.t.Fatal(err)
	}
	for {
		var f struct{ Answer acted }
		if err := json.Unmarshal(must(p.Read(new([]byte))), &f); err != nil {
			p.t.Fatal(err)
		}
		if f.Answer.ID == id {
			return f.Answer
		}
	}
}

func (a acted) code() chat.Code {
	if a.Error == nil {
		return ""
	}
	return chat.Code(a.Error.Code)
}

func (h *host) roomMenu() object { return object{"menu": "room", "room": h.room.ID} }

func (h *host) now() chat.Room { return must(h.Room(h.ctx, h.room.ID)) }

// person returns the id of a phone user.
func (h *host) person(name string) (id string) {
	h.t.Helper()
	h.until(name+" is a member", func(chat.Room) bool {
		for _, p := range must(h.Members(h.ctx, h.room.ID))[0].People {
			if p.Name == name {
				id = p.ID
			}
		}
		return id != ""
	})
	return id
}

var (
	accountMenu = object{"menu": "account"}
	passphrases = object{"passphrase": []string{"what nobody guesses"}, "again": []string{"what nobody guesses"}}
)

func TestGuestsAndProjectorsCanOpenNoMenuAndTakeNoAction(t *testing.T) {
	h := newHost(t)
	message := h.say("Hello")
	guest := h.phone("Bia")
	if guest.final("Hello").MayForward {
		t.Error("a guest is offered forwarding")
	}
	h.phone("Caio")
	wall, _ := h.projector()
	member, forward := object{"menu": "member", "room": h.room.ID, "key": h.person("Caio")}, object{"menu": "forward", "room": h.room.ID, "keys": []string{message}}
	own := h.mine()
	for _, c := range []struct {
		subject, values object
		path            []string
	}{
		{accountMenu, nil, nil},
		{accountMenu, nil, []string{"devices", "link"}},
		{accountMenu, nil, []string{"mailboxes"}},
		{accountMenu, nil, []string{"backup"}},
		{h.roomMenu(), nil, nil},
		{h.roomMenu(), nil, []string{"pin"}},
		{h.roomMenu(), nil, []string{"print"}},
		{h.roomMenu(), nil, []string{"joins", "ask on"}},
		{h.roomMenu(), object{"name": []string{"Ours"}}, []string{"rename", "submit"}},
		{forward, object{"to": []string{h.room.ID}}, []string{"submit"}},
		{member, nil, []string{"remove", "submit"}},
	} {
		for who, p := range map[string]phone{"a guest": guest, "a projector": wall} {
			if a := p.act(c.subject, c.values, c.path...); a.code() != chat.CodeForbidden || a.Dialog != nil || a.Backup != "" {
				t.Errorf("%s gets %+v for %v %v", who, a, c.subject["menu"], c.path)
			}
		}
		if a := own.act(c.subject, c.values, c.path...); a.Error != nil { // an action that was taken before would be refused
			t.Errorf("the owner gets %v for %v %v", a.Error, c.subject["menu"], c.path)
		}
	}
}

func TestAnActionThatIsNotOnOfferIsRefused(t *testing.T) {
	h := newHost(t)
	own, message := h.mine(), h.say("Hello")
	if a := own.act(h.roomMenu(), nil, "pin"); a.Error != nil || !h.now().Settings.Pinned {
		t.Fatalf("pinning gives %+v", a)
	}
	self := object{"menu": "member", "room": h.room.ID, "key": must(h.Members(h.ctx, h.room.ID))[0].PeerID}
	forward := object{"menu": "forward", "room": h.room.ID, "keys": []string{message}}
	for what, c := range map[string]struct {
		got  acted
		want chat.Code
	}{
		"pinning twice":           {own.act(h.roomMenu(), nil, "pin"), chat.CodeForbidden},
		"a step after an effect":  {own.act(h.roomMenu(), nil, "unpin", "submit"), chat.CodeForbidden},
		"an empty id":             {own.act(h.roomMenu(), nil, ""), chat.CodeForbidden},
		"removing oneself":        {own.act(self, nil, "remove", "submit"), chat.CodeForbidden},
		"an unknown member":       {own.act(object{"menu": "member", "room": h.room.ID, "key": "x"}, nil), chat.CodeForbidden},
		"an unknown recipient":    {own.act(forward, object{"to": []string{"person/x"}}, "submit"), chat.CodeForbidden},
		"a repeated recipient":    {own.act(forward, object{"to": []string{h.room.ID, h.room.ID}}, "submit"), chat.CodeForbidden},
		"no recipient":            {own.act(forward, nil, "submit"), chat.CodeInvalid},
		"an empty name":           {own.act(h.roomMenu(), object{"name": []string{" "}}, "rename", "submit"), chat.CodeInvalid},
		"an unknown menu":         {own.act(object{"menu": "other"}, nil), chat.CodeInvalid},
		"a path that is too long": {own.act(h.roomMenu(), nil, make([]string, maxActionPath+1)...), chat.CodeInvalid},
	} {
		if c.got.code() != c.want {
			t.Errorf("%s gives %+v, %v", what, c.got, c.got.Error)
		}
	}
	if r := h.now(); !r.Settings.Pinned || r.Name != "Garden" || r.Last.ID != message {
		t.Errorf("a refused action changed the room: %+v", r)
	}
	must(h.Send(h.ctx, chat.Draft{Room: h.room.ID, Kind: chat.KindDeleted, ReplyTo: message}))
	if a := own.act(forward, object{"to": []string{h.room.ID}}, "submit"); a.code() != chat.CodeForbidden {
		t.Errorf("forwarding a deleted message gives %+v", a)
	}
}

func TestSettingsDialogStaysOpenAndShowsEffectOfAction(t *testing.T) {
	h := newHost(t)
	a := h.mine().act(h.roomMenu(), nil, "joins", "ask on")
	if a.Dialog == nil || !slices.Equal(a.Path, []string{"joins"}) || !*a.Dialog.Items[0].On || !slices.Contains(h.now().Rules, chat.RuleAsk) {
		t.Errorf("the answer is %+v, with %+v", a, a.Dialog)
	}
}

func TestABackupIsEncryptedAndCanBeDownloadedOnceByThePageThatAskedForIt(t *testing.T) {
	h := newHost(t)
	own, guest := h.enter(must(h.OpenPhones(h.ctx, chat.PhoneOptions{Mine: true, Local: true})).URL, webtest.Person{Key: "local"}), h.phone("Bia")
	if a := h.mine().act(accountMenu, passphrases, "backup", "submit"); a.code() != chat.CodeForbidden || a.Backup != "" {
		t.Errorf("the owner's page on another device gets %+v", a)
	}
	for _, wrong := range []object{nil, {"passphrase": []string{"one"}, "again": []string{"another"}}} {
		if a := own.act(accountMenu, wrong, "backup", "submit"); a.code() != chat.CodeInvalid {
			t.Errorf("%v gives %+v", wrong, a)
		}
	}
	id := own.act(accountMenu, passphrases, "backup", "submit").Backup
	fetch := func(p phone) (*webtest.Page, error) {
		return p.Transfer(object{"download": object{"as": "backup", "id": id}}, nil)
	}
	if got, err := fetch(guest); codeOf(err) != chat.CodeForbidden || len(got.Bytes) > 0 {
		t.Errorf("a guest gets %d bytes, %v", len(got.Bytes), err)
	}
	got := must(fetch(own))
	if !strings.HasSuffix(got.File.Name, ".age") || !bytes.HasPrefix(got.Bytes, []byte("age-encryption.org/v1\n-> scrypt")) {
		t.Errorf("%q begins with %.40q", got.File.Name, got.Bytes)
	}
	if _, err := fetch(own); codeOf(err) != chat.CodeForbidden {
		t.Errorf("a second download gives %v", err)
	}
	// This comes last, because under the race detector scrypt can outlast the idle page's session.
	h.ok(backup.Restore(h.ctx, t.TempDir(), bytes.NewReader(got.Bytes), "what nobody guesses", datakey.Access{}))
}

func TestALimitedWriterFailsBeyondItsLimit(t *testing.T) {
	var out bytes.Buffer
	w := &limitedWriter{&out, 4}
	_, first := w.Write([]byte("1234"))
	if _, second := w.Write([]byte("5")); first != nil || second == nil || out.String() != "1234" {
		t.Errorf("wrote %q: %v, %v", out.String(), first, second)
	}
}

func TestOpenDialogIsStaleAfterJoinRequestButNotAfterMessage(t *testing.T) {
	choir, garden := chat.Room{ID: "choir"}, chat.Room{ID: "garden", Rules: []chat.Rule{chat.RuleAsk}}
	written, asked := garden, garden
	written.Total, asked.Newcomers = 1, []chat.Newcomer{{Name: "Bia"}}
	before := []chat.Room{choir, garden}
	if listsDiffer(before, []chat.Room{written, choir}) {
		t.Error("a message makes the list stale")
	}
	if !listsDiffer(before, []chat.Room{choir, asked}) {
		t.Error("a newcomer leaves the list as it is")
	}
}

func TestTheOwnerChangesTheirNameFromThePage(t *testing.T) {
	h := newHost(t)
	h.ok(h.SetUsername(h.ctx, "Ana"))
	h.enter(must(h.OpenPhones(h.ctx, chat.PhoneOptions{Mine: true})).URL, webtest.Person{Key: "own", Name: "Ana Maria"})
	if name := must(h.View(h.ctx)).Username; name != "Ana Maria" {
		t.Errorf("the owner is called %q", name)
	}
}
