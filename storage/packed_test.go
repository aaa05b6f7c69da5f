package storage

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"golang.org/x/crypto/chacha20poly1305"

	"tertulia/ordering"
	"tertulia/ordering/control"
	"tertulia/ordering/dag"
	"tertulia/ordering/linear"
	"tertulia/storage/internal/query"
)

var testKey = ordering.RoomKey{7}

// encrypted returns the next message as a node writes it.
func (a *author) encrypted(key ordering.RoomKey, id string, p ordering.Payload, links ...ordering.Ref) Entry {
	e := *a.entry(1, ordering.LineMessage, ordering.SignClient(seed(9), a.room, 0, a.origin.Device, id, p.Encode()), "")
	aead, _ := chacha20poly1305.NewX(key[:])
	keyID, nonce := key.ID(), e.Client.Sig[:aead.NonceSize()]
	if e.Seq%2 == 1 { // else as earlier versions draw it
		nonce = new(key.Nonce(ordering.BodyPlace(a.room, 0, e.ID(), e.Kind), e.Client.Hash))[:]
	}
	e.Deps, e.Body = links, aead.Seal(slices.Concat(keyID[:], nonce), nonce, p.Encode(), ordering.BodyPlace(a.room, 0, e.ID(), e.Kind))
	a.last = ordering.Seal(e)
	return a.sealRun(Entry{Entry: a.last, Line: &Line{Sender: p.Name, SenderKey: e.Client.Key, Text: p.Text, Readable: true}})[0]
}

// variousMessages returns messages of all forms that are packed, and of some that cannot be.
func variousMessages(a *author) (all []Entry) {
	r := rand.New(rand.NewPCG(1, 2))
	for i := range 200 {
		id := fmt.Sprintf([]string{"%d", "%08d-aaaa-4aaa-8aaa-aaaaaaaaaaaa", "%08d-AAAA-4aaa-8aaa-aaaaaaaaaaaa"}[r.IntN(3)], i)
		p := ordering.Payload{Salt: [16]byte{byte(i)}, Name: "Ana", Bot: chance(r, 30)}
		p.Text = []string{"", "A", "xyzzy\x00 ção", strings.Repeat("xyzzy ", 2000)}[r.IntN(4)]
		links := []ordering.Ref{newAuthor(2, a.room).say(1, "").Entry.Ref()}[:r.IntN(2)]
		x := a.encrypted([]ordering.RoomKey{testKey, testKey, {8}}[r.IntN(3)], id, p, links...)
		switch r.IntN(8) {
		case 0:
			x.Line = &Line{SenderKey: x.Line.SenderKey, KeyID: testKey.ID()}
		case 1:
			x.Line.Sender = "as it is shown"
		case 2:
			x.Line.Text = "not in the payload"
		case 3:
			x.Entry = x.Entry.Release(ordering.Release{1})
		}
		all = append(all, x)
	}
	return all
}

func wantSigned(t *testing.T, s *Store, when string, want []Entry) {
	t.Helper()
	room, size, i := want[0].Entry.Room, 0, 0
	for run, err := range s.Runs(t.Context(), room, []ordering.Want{{Origin: want[0].Entry.Origin}}, 0) {
		check(t, err)
		e := want[i].Entry
		row := must(readLine(t.Context(), s.stmts, room, ordering.OriginTag(e.Origin), e.Seq))(t)
		if !bytes.Equal(run.First().Bytes(), e.Bytes()) || row.Hash != e.Hash() || row.Line.SenderKey != e.Client.Key {
			t.Fatalf("%s, entry %d is not as it was signed", when, e.Seq)
		}
		size, i = size+len(e.Bytes()), i+1
	}
	if got := must(s.Size(t.Context(), room))(t); i != len(want) || got != size {
		t.Errorf("%s: %d entries of %d bytes, want %d of %d", when, i, got, len(want), size)
	}
}

func TestPackedEntriesLoadExactlyAsSigned(t *testing.T) {
	s, room := open(t, t.TempDir()), testRoom(1)
	all := variousMessages(newAuthor(1, room))
	keep(t, s, &Write{Room: room, Keys: []ordering.RoomKey{testKey}, Entries: all[:100]})
	commit(t, s, room, all[100:]...)
	wantSigned(t, s, "at first", all)

	// People's disks have this encoding.
	stored := must(query.All(t.Context(), s.stmts, "rows", `SELECT bytes FROM entries UNION ALL SELECT shared FROM contexts`, nil, query.OneColumn[[]byte]))(t)
	if got := fmt.Sprintf("%.8x", sha256.Sum256(slices.Concat(stored...))); got != "5e7a81f937ca4cf9" {
		t.Errorf("the encoding has changed to %s", got)
	}

	commit(t, s, room, all...)
	wantSigned(t, s, "after they came again", all)

	var arrivals []uint64
	released := ordering.Released{}
	for i := range all {
		x := &all[i]
		keep(t, s, &Write{Room: room, Opened: []Opened{{x.Entry.ID(), Line{Sender: "Bob", SenderKey: x.Line.SenderKey, Text: "xyzzy", Readable: true}}}})
		if arrivals = append(arrivals, uint64(i+1)); i%3 == 0 {
			x.Entry = x.Entry.Release(ordering.Release{1})
			released[x.Entry.Hash()] = x.Entry
		}
	}
	check(t, s.EraseBodies(t.Context(), room, released))
	wantSigned(t, s, "after lines were opened and released", all)
	check(t, s.Forget(t.Context(), arrivals))
	wantSigned(t, s, "after their texts were forgotten", all)
	if bytes.Contains(plainBytes(t, s), []byte("xyzzy")) {
		t.Error("a forgotten text is on the disk")
	}
}

func TestPackedEntryIsCompactAndFailsToLoadIfTextIsAltered(t *testing.T) {
	s, room := open(t, t.TempDir()), testRoom(1)
	x := newAuthor(1, room).encrypted(testKey, "1", ordering.Payload{Name: "Ana", Text: strings.Repeat("long ", 200)})
	keep(t, s, &Write{Room: room, Keys: []ordering.RoomKey{testKey}, Entries: []Entry{x}})
	if n := must(query.First(t.Context(), s.stmts, "row", `SELECT length(bytes) FROM entries`, nil, query.OneColumn[int]))(t); n > 136 {
		t.Errorf("it has %d bytes", n)
	}
	check(t, s.do(t.Context(), "damage", func(w *writer) { w.Exec(`UPDATE entries SET text = upper(text)`) }))
	if _, _, err := s.Entry(t.Context(), room, x.Entry.ID()); err == nil {
		t.Error("it is read with another text")
	}
	keep(t, s, &Write{Room: room, Meta: &Room{ID: room, State: StateDropped}})
	check(t, s.Drop(t.Context(), room))
	if id := testKey.ID(); bytes.Contains(plainBytes(t, s), id[:]) {
		t.Error("the context of a dropped room is on the disk")
	}
}

func TestControlLogBatchRefersToEntriesOnlyIfAllItsRunsAreStored(t *testing.T) {
	m, room := openMortal(t, t.TempDir()), testRoom(1)
	a := newAuthor(1, room)
	check(t, m.put(&Write{Room: room, Keys: []ordering.RoomKey{testKey}}))
	one := a.encrypted(testKey, "1", ordering.Payload{Name: "Ana", Text: "one"})
	two := a.sealRun(a.line(2, "two"), a.line(3, "three"))
	absent := a.say(4, "four")
	first := ordering.Run{Entries: []*ordering.Entry{one.Entry}, Sig: one.Sig}
	var log []control.Record
	for i, second := range []ordering.Run{
		{Entries: []*ordering.Entry{two[0].Entry, two[1].Entry}, Sig: two[1].Sig},
		{Entries: []*ordering.Entry{two[0].Entry, absent.Entry}, Sig: two[1].Sig},
		{Entries: []*ordering.Entry{absent.Entry}, Sig: absent.Sig},
	} {
		data := ordering.EncodeCommand(&ordering.Batch{Epoch: 3, Leader: a.origin, Runs: []ordering.Run{first, second}})
		log = append(log, control.Record{Index: uint64(i + 1), Term: 1, Kind: control.KindNormal, Data: data})
	}
	check(t, m.put(&Write{Room: room, Entries: append([]Entry{one}, two...), Control: &control.Save{Append: log}}))
	m = m.die(nil)
	defer run(t, m.Store)()
	if brief := must(query.All(t.Context(), m.stmts, "log", `SELECT brief FROM control_log ORDER BY idx`, nil, query.OneColumn[int]))(t); !slices.Equal(brief, []int{1, 0, 0}) {
		t.Errorf("in brief: %v", brief)
	}
	if !reflect.DeepEqual(must(readLog(t.Context(), m.stmts, room))(t), log) {
		t.Error("the log differs")
	}
	released := ordering.Released{one.Entry.Hash(): one.Entry.Release(ordering.Release{1})}
	check(t, m.EraseBodies(t.Context(), room, released))
	for i := range log {
		log[i].Data, _ = released.In(log[i].Data)
	}
	if !reflect.DeepEqual(must(readLog(t.Context(), m.stmts, room))(t), log) {
		t.Error("the log differs after an erasure")
	}
}

func TestOutlineFinalsDecodeFromBriefAndLongEncodings(t *testing.T) {
	var want []linear.Recent
	var finals []outlinedFinal
	var entries []*ordering.Entry
	var long ordering.Encoder
	var r linear.Recent
	authors := []*author{newAuthor(1, testRoom(1)), newAuthor(2, testRoom(1))}
	for i := range uint64(9) {
		e := authors[i%2].say(i+1, "hello").Entry
		r = linear.Recent{Index: 1 + i + i/4, ID: e.ID(), OrderHash: ordering.NextOrderHash(r.OrderHash, e.Hash()), Stamp: linear.DigestOf(e.Client)}
		want, entries, finals = append(want, r), append(entries, e), slices.Insert(finals, 0, outlinedFinal{r.Index, i, r.OrderHash})
		long.U64(r.Index)
		long.ID(r.ID)
		long.Raw(slices.Concat(r.OrderHash[:], r.Stamp[:]))
	}
	for isBrief, b := range map[bool][]byte{true: encodeFinals(finals, entries), false: long.B} {
		o := Outline{Graph: dag.Outline(entries)}
		if err := o.decodeRecent(b, isBrief, 1); err != nil || !slices.Equal(o.Recent, want[1:]) {
			t.Errorf("brief %t: %v, %v", isBrief, o.Recent, err)
		}
	}
}
