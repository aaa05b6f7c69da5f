package packed

import (
	"errors"

	"github.com/ncruces/go-sqlite3"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// Expressions for a row of entries that is named e, packed or not. A statement that changes the sender or the text of
// a readable line must also set bytes to Bytes.
const (
	Bytes     = `iif(e.context IS NULL, e.bytes, unpack(e.bytes, (SELECT shared FROM contexts WHERE num = e.context), e.sender, e.text, e.seq))`
	Size      = `iif(e.context IS NULL, length(e.bytes), whole_size(e.bytes))`
	SenderKey = `coalesce(e.sender_key, (SELECT substr(shared, 1, 32) FROM contexts WHERE num = e.context))`
)

// Register gives a connection the functions of these expressions.
func Register(c *sqlite3.Conn) error {
	return errors.Join(
		c.CreateFunction("unpack", 5, sqlite3.DETERMINISTIC, sqlUnpack),
		c.CreateFunction("whole_size", 1, sqlite3.DETERMINISTIC, sqlWholeSize))
}

func sqlUnpack(ctx sqlite3.Context, arg ...sqlite3.Value) {
	s, words := decodeShared(arg[1].RawBlob()), Words{arg[2].Text(), arg[3].Text()}
	if whole, err := unpack(arg[0].Blob(nil), &s, uint64(arg[4].Int64()), words); err != nil {
		ctx.ResultError(err)
	} else {
		ctx.ResultBlob(whole)
	}
}

func sqlWholeSize(ctx sqlite3.Context, arg ...sqlite3.Value) {
	if h, err := HeaderOf(arg[0].RawBlob()); err != nil {
		ctx.ResultError(err)
	} else {
		ctx.ResultInt64(query.Number(h.Size))
	}
}

const maxCached = 1024 // contexts; then the cache begins anew

// Packer packs entries. It caches rows, so it is replaced after a rollback or a deletion. Its errors stay in DB.
type Packer struct {
	DB     *query.Writer
	cached map[lookup]*context
}

// lookup names a context of a room, without its key.
type lookup struct {
	roomNum int64
	shared
}

type context struct {
	num int64
	shared
}

// Pack returns the columns bytes and context for an entry with a stamp. Words is nil if the line is not readable.
func (p *Packer) Pack(room int64, e *ordering.Entry, words *Words) (stored []byte, num int64) {
	at := lookup{room, shared{person: e.Client.Key, room: e.Room, origin: e.Origin}}
	if words == nil {
		words = &Words{}
	} else {
		copy(at.keyID[:], e.Body)
	}
	c := p.cached[at]
	if c == nil {
		if c = p.find(at); p.cached == nil || len(p.cached) >= maxCached {
			p.cached = make(map[lookup]*context)
		}
		p.cached[at] = c
	}
	return pack(e, &c.shared, *words), c.num
}

// find returns the row of a context, and inserts it if there is none.
func (p *Packer) find(at lookup) *context {
	c := &context{shared: at.shared}
	c.keyID = ordering.KeyID{}
	var key ordering.RoomKey
	for range p.DB.Each(`SELECT key FROM room_keys WHERE room = ?`, []any{at.roomNum}, query.Array(key[:])) {
		if key.ID() == at.keyID {
			c.keyID, c.key = at.keyID, key
		}
	}
	row := []any{at.roomNum, c.encode()}
	if !p.DB.Find(`SELECT num FROM contexts WHERE room = ? AND shared = ?`, row, &c.num) {
		_, c.num = p.DB.Exec(`INSERT INTO contexts (room, shared) VALUES (?, ?)`, row...)
	}
	return c
}
