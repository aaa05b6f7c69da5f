package journal

import (
	"path/filepath"
	"slices"
	"testing"

	"tertulia/ordering"
	"tertulia/storage/datakey"
)

func TestOnlyTheRecordsThatTheDatabaseLacksAreRead(t *testing.T) {
	j := &File{Path: filepath.Join(t.TempDir(), Name), Key: datakey.Key{1}}
	defer j.Close()
	add := func(values ...uint64) {
		if err := j.Append(len(values), func(i int, e *ordering.Encoder) { e.U64(values[i]) }, true); err != nil {
			t.Fatal(err)
		}
	}
	want := func(after uint64, values ...uint64) {
		t.Helper()
		var got []uint64
		again := File{Path: j.Path, Key: j.Key, Last: after}
		err := again.Read(func(d *ordering.Decoder) { got = append(got, d.U64()) })
		if err != nil || !slices.Equal(got, values) || again.Last != j.Last {
			t.Errorf("after record %d: %v up to record %d, %v; want %v", after, got, again.Last, err, values)
		}
	}
	want(0)
	add(10, 20, 30)
	want(1, 20, 30)
	j.Rewind()
	add(40) // over the first; the other two are still in the file
	want(3, 40)
}
