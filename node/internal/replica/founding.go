package replica

import (
	"errors"

	"tertulia/chat"
	"tertulia/node/internal/entrytext"
	"tertulia/node/internal/naming"
	"tertulia/ordering"
	"tertulia/storage"
)

var errNoGenesis = errors.New("replica: the run is not the genesis of the room")

// Founding checks an encoded genesis run, and returns the first write of a replica that is no member of that room.
func Founding(id ordering.RoomID, genesis []byte) (*storage.Write, error) {
	run, err := ordering.DecodeRun(genesis)
	if err == nil {
		_, err = ordering.VerifyRun(run)
	}
	if err != nil {
		return nil, errNoGenesis
	}
	first := run.First()
	g, err := ordering.DecodeGenesis(first.Body)
	if err != nil || len(run.Entries) != 1 {
		return nil, errNoGenesis
	}
	startsHistory := first.Seq == 1 && first.TS == 1 && len(first.Deps) == 0
	if first.Kind != ordering.KindGenesis || !startsHistory || entrytext.RoomOf(first) != id {
		return nil, errNoGenesis
	}
	meta := storage.Room{ID: id, Name: naming.OfRoom(g.Name, id), State: string(chat.Joined), Mode: g.Mode}
	return &storage.Write{Room: id, Meta: &meta, Entries: []storage.Entry{{Entry: first, Run: 1, Sig: run.Sig}}}, nil
}
