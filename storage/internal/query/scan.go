package query

import (
	"bytes"
	"math"

	"tertulia/ordering"
)

// Unsigned scans an integer that was stored as int64(n). NULL becomes 0.
type Unsigned uint64

// Blob adapts a function to sql.Scanner. The function receives nil for NULL and must not retain the bytes.
type Blob func([]byte) error

// OneColumn is the columns argument of [All] for a single-column query.
func OneColumn[T any](v *T) []any { return []any{v} }

// Number converts n to an SQLite integer, clamping it to math.MaxInt64. No stored value is larger.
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

// Array returns a scanner that copies a blob into to, usually a slice of a fixed-size array.
func Array(to []byte) Blob {
	return func(b []byte) error {
		copy(to, b)
		return nil
	}
}

// Origin returns a scanner that decodes an origin into to. NULL leaves it unchanged.
func Origin(to *ordering.Origin) Blob {
	return func(b []byte) error {
		if len(b) == ordering.OriginSize {
			*to = (&ordering.Decoder{B: b}).Origin()
		}
		return nil
	}
}

// Entry returns a scanner that decodes an entry into to. NULL leaves it unchanged.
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

// IDColumns returns the scan destinations for an origin column followed by a seq column.
func IDColumns(id *ordering.EntryID) []any { return []any{Origin(&id.Origin), &id.Seq} }

// OneEntry returns the scan destination for a single entry column.
func OneEntry(e **ordering.Entry) []any { return []any{Entry(e)} }

// OneOrigin returns the scan destination for a single origin column.
func OneOrigin(o *ordering.Origin) []any { return []any{Origin(o)} }
