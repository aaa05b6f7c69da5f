package node

import (
	"bytes"
	"encoding/base64"
	"image"
	"image/jpeg"
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/internal/clientid"
	"tertulia/node/internal/people"
	"tertulia/ordering"
)

// square returns a JPEG with a comment. Tests tell them apart by their sides.
func square(t *testing.T, side int) []byte {
	t.Helper()
	var file bytes.Buffer
	if err := jpeg.Encode(&file, image.NewGray(image.Rect(0, 0, side, side)), nil); err != nil {
		t.Fatal(err)
	}
	return slices.Insert(file.Bytes(), 2, []byte("\xff\xfe\x00\x08Lisbon")...)
}

// poses gives the node's person a name and a picture, and returns the person's id.
func (r *rig) poses(name string, picture []byte) string {
	r.t.Helper()
	must(0, r.SetUsername(r.t.Context(), name))(r.t)
	must(0, r.SetPortrait(r.t.Context(), "", picture))(r.t)
	own, _ := r.people.Profile()
	return people.PersonOf(own.Person, name).ID
}

// sideOf returns the side of a person's profile picture, 0 if none is shown.
func (r *rig) sideOf(person string) int {
	file, _ := r.Portrait(r.t.Context(), person)
	if bytes.Contains(file, []byte("Lisbon")) {
		r.t.Error("the picture has its metadata")
	}
	c, _ := jpeg.DecodeConfig(bytes.NewReader(file))
	return c.Width
}

func TestProfilePictureReachesNewcomersWithoutAddingHistoryLine(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		a, b := start(t, loopback(t, "n1")), start(t, loopback(t, "n2"))
		ana := a.poses("Ana", square(t, 40))
		a.create(lobby)
		b.join(a.invite(chat.InviteOptions{Room: lobby}))
		b.until("the picture is here", func() bool { return b.sideOf(ana) == 40 })
		before := b.state(lobby)
		a.poses("Ana", square(t, 50))
		b.until("the next one is here", func() bool { return b.sideOf(ana) == 50 })
		if now := b.state(lobby); now.Total != before.Total || now.Unread != 0 || now.Last.Kind != chat.KindJoined {
			t.Errorf("the room shows it: %+v", now)
		}

		huge := square(t, chat.MaxPortraitSide+1)
		wantCode(t, a.SetPortrait(t.Context(), "", huge), chat.CodeInvalid)
		own, _ := a.people.Profile()
		for version, file := range map[string][]byte{"1": nil, "2": square(t, 60), "9000000000000": huge, "9000000000001": []byte("none"), "x": nil} {
			s := a.inner().StampedEntry(own.Key, ordering.LinePortrait, clientid.Portrait.ID(version), ordering.Payload{Name: "Ana", Text: base64.StdEncoding.EncodeToString(file)})
			must(0, a.inner().WriteAndWait(t.Context(), s))(t)
		}
		b.untilShown(a.say("after them").ID)
		if side := b.sideOf(ana); side != 50 {
			t.Errorf("an older or hostile choice has won: %d pixels", side)
		}

		a.poses("Ana", nil)
		b.until("it is removed", func() bool { return len(must(b.View(t.Context()))(t).Portraits) == 0 })
	})
}

func TestANamesakeHasNoProfilePictureUntilVerified(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2", "n3")
		c := nodes[2]
		ana := nodes[0].poses("Ana", square(t, 40))
		other := nodes[1].poses("Eva", square(t, 40))
		c.until("both have one", func() bool { return c.sideOf(ana) == 40 && c.sideOf(other) == 40 })
		nodes[1].poses("Ana", square(t, 40))
		c.until("only the first Ana has one", func() bool { return c.sideOf(ana) == 40 && c.sideOf(other) == 0 })
		must(0, c.SetVerified(t.Context(), lobby, other, true))(t)
		if c.sideOf(other) != 40 {
			t.Error("a verified person has no picture")
		}
	})
}

func TestTheNewestProfilePictureOfAnyDeviceCounts(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		desk, bob := anaWithBob(t)
		ana := desk.poses("Ana", square(t, 40))
		laptop := desk.linkNew("laptop")
		bob.untilShown(laptop.say("from the laptop").ID)
		for _, r := range []*rig{bob, laptop} {
			r.until("it has the picture of the desk", func() bool { return r.sideOf(ana) == 40 })
		}
		laptop.poses("Ana", square(t, 50))
		for _, r := range []*rig{bob, desk} {
			r.until("it has that of the laptop", func() bool { return r.sideOf(ana) == 50 })
		}
	})
}
