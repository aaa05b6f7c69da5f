package query

import (
	"bytes"
	"math"

	"tertulia/ordering"
)

// Unsigned scans an integer that was stored as int64(n). NULL becomes 0.
type Unsigned uint64

// Blob scans bytes by a function, which must not keep them. It gets nil for NULL.
type Blob func([]byte) error

// Itself is the columns function of a SELECT of one column.
func Itself[T any](v *T) []any { return []any{v} }

// Number fits n into SQLite's signed integers; nothing stored is above.
func Number(n uint64) int64 { return int64(min(n, math.MaxInt64)) }

// Scan implements sql.Scanner.
func (u *Unsigned) Scan(v any) error {
	n, _ := v.(int64)
	*u = Unsigned(n)
	return nil
}

// Scan implements sql.Scanner.
func (f Blob) Scan(v any) error {
	b, _ := v.([]byte)
	return f(b)
}

// Array copies into a slice of an array.
func Array(to []byte) Blob {
	return func(b []byte) error { copy(to, b); return nil }
}

// Origin changes nothing for NULL.
func Origin(to *ordering.Origin) Blob {
	return func(b []byte) error {
		if len(b) == ordering.OriginSize {
			*to = (&ordering.Decoder{B: b}).Origin()
		}
		return nil
	}
}

// Entry changes nothing for NULL.
func Entry(to **ordering.Entry) Blob {
	return func(b []byte) error {
		if b == nil {
			return nil
		}
		e, err := ordering.DecodeEntry(bytes.Clone(b))
		if err == nil {
			*to = e
		}
		return err
	}
}

// IDColumns is the columns function of an origin and a seq.
func IDColumns(id *ordering.EntryID) []any { return []any{Origin(&id.Origin), &id.Seq} }

// OneEntry is the columns function of an entry.
func OneEntry(e **ordering.Entry) []any { return []any{Entry(e)} }

// OneOrigin is the columns function of an origin.
func OneOrigin(o *ordering.Origin) []any { return []any{Origin(o)} }
