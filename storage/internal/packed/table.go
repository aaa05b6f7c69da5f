package packed

import (
	"errors"

	"github.com/ncruces/go-sqlite3"

	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// SQL expressions for a packed or unpacked row of entries, aliased e. A statement that changes the sender or
// text of a readable line must also unpack it, by setting bytes to Bytes.
const (
	Bytes     = `iif(e.context IS NULL, e.bytes, unpack(e.bytes, (SELECT shared FROM contexts WHERE num = e.context), e.sender, e.text, e.seq))`
	Size      = `iif(e.context IS NULL, length(e.bytes), whole_size(e.bytes))`
	SenderKey = `coalesce(e.sender_key, (SELECT substr(shared, 1, 32) FROM contexts WHERE num = e.context))`
)

// Register registers the SQL functions used by Bytes and Size.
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

const maxCached = 1024 // number of cached contexts at which the cache is cleared

// Packer packs entries. It caches rows of the contexts table, so it must be replaced after a rollback or a
// deletion. Errors are recorded in DB.Err.
type Packer struct {
	DB     *query.Writer
	cached map[lookup]*context
}

// lookup is the cache key of a context. Its room key is left zero.
type lookup struct {
	roomNum int64
	shared
}

type context struct {
	num int64
	shared
}

// Pack returns the values of the bytes and context columns for e, which must have a client stamp. words is
// nil if the line is unreadable.
func (p *Packer) Pack(room int64, e *ordering.Entry, words *Words) (stored []byte, num int64) {
	at := lookup{room, shared{person: e.Client.Key, room: e.Room, origin: e.Origin}}
	if words == nil {
		words = &Words{}
	} else {
		copy(at.keyID[:], e.Body)
	}
	c := p.cached[at]
	if c == nil {
		c = p.find(at)
		if p.cached == nil || len(p.cached) >= maxCached {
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
