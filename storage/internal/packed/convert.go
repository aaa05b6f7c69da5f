package packed

import (
	"tertulia/ordering"
	"tertulia/storage/internal/query"
)

// Limits of one Convert step, which takes about 30 ms.
const (
	stepRows  = 500
	stepBytes = 1 << 20
)

// Unconverted is a query for the approximate number of rows that Convert has yet to process.
const Unconverted = `SELECT last - done FROM converted`

// Fits reports whether e can be packed in a row whose sender is senderKey.
func Fits(e *ordering.Entry, senderKey [32]byte) bool {
	if !e.Kind.Encrypted() || e.Client == nil {
		return false
	}
	return senderKey == e.Client.Key && senderKey != [32]byte{}
}

// Convert packs a batch of rows written by an earlier version. It returns false if none were left. The rows
// are deleted and reinserted, because shrinking them in place frees no pages.
func (p *Packer) Convert() (more bool) {
	var done, last int64
	p.DB.Find(`SELECT done, last FROM converted`, nil, &done, &last)
	if done == last {
		return p.DB.Err != nil
	}
	last = p.endOfStep(done, last)
	const some = ` FROM entries WHERE num > ? AND num <= ?`
	p.DB.Exec(`CREATE TEMP TABLE IF NOT EXISTS moved AS SELECT * FROM entries LIMIT 0`)
	p.DB.Exec(`INSERT INTO moved SELECT *`+some, done, last)
	p.packMoved()
	p.DB.Exec(`DELETE`+some, done, last)
	p.DB.Exec(`INSERT INTO entries SELECT * FROM moved ORDER BY rowid`)
	p.DB.Exec(`DELETE FROM moved`)
	p.DB.Exec(`UPDATE converted SET done = ?`, last)
	if p.DB.Err == nil {
		p.DB.Fail(p.DB.Conn.Exec(`PRAGMA incremental_vacuum(512)`))
	}
	return true
}

// endOfStep returns the number of the last row in the next batch.
func (p *Packer) endOfStep(done, last int64) int64 {
	var num int64
	var size, rows, bytes int
	for range p.DB.Each(`SELECT num, length(bytes) + coalesce(length(record), 0) FROM entries
		WHERE num > ? AND num <= ? ORDER BY num`, []any{done, last}, &num, &size) {
		rows, bytes = rows+1, bytes+size
		if rows == stepRows || bytes >= stepBytes {
			return num
		}
	}
	return last
}

func (p *Packer) packMoved() {
	type row struct {
		id, room  int64
		senderKey [32]byte
		whole     []byte
		Words
	}
	for _, r := range query.FindAll(p.DB, `SELECT rowid, room, sender_key, bytes, sender, text FROM moved
		WHERE context IS NULL`, nil,
		func(r *row) []any {
			return []any{&r.id, &r.room, query.Array(r.senderKey[:]), &r.whole, &r.Sender, &r.Text}
		}) {
		e, err := ordering.DecodeEntry(r.whole)
		if err != nil || !Fits(e, r.senderKey) {
			continue
		}
		words := &r.Words
		if r.Text == "" { // not decrypted yet, or erased: the body must stay encrypted
			words = nil
		}
		stored, context := p.Pack(r.room, e, words)
		p.DB.Exec(`UPDATE moved SET bytes = ?, context = ?, sender_key = NULL WHERE rowid = ?`, stored, context, r.id)
	}
}
