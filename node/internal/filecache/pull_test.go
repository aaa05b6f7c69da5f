package filecache

import (
	"slices"
	"testing"

	"tertulia/storage/files"
)

func TestProgressCountsTheBytesOfPiecesThatAreNotWhole(t *testing.T) {
	t.Parallel()
	p := &pull{Cache: &Cache{}, x: &Fetch{}, shared: &flow{}, partial: make(map[int]int64)}
	p.f = must(must(files.Open(t.TempDir()))(t).Fill(files.ID{1}, 3*pieceBytes+500))(t)
	defer p.f.Close()
	want := func(what string, bytes int64) {
		t.Helper()
		if p.count(); p.x.received.Load() != bytes {
			t.Errorf("%s: %d bytes are here, want %d", what, p.x.received.Load(), bytes)
		}
	}
	want("at first", 0)
	p.note(0, 1000)
	p.note(0, 300)
	want("two members send one piece", 1000)
	p.note(3, 540)
	want("the last piece with its frame", 1500)
	p.settle(0)
	want("a piece broke off", 500)
}

// A member that answers slowly, or wrongly, does not hold up a file that others have.
func TestASlowMemberDoesNotHoldUpAFile(t *testing.T) {
	t.Parallel()
	p := &pull{asked: make(map[int]int)}
	s := must(files.Open(t.TempDir()))(t)
	p.f = must(s.Fill(files.ID{1}, 10*256<<10))(t)
	defer p.f.Close()
	slow, fast := make(map[int]bool), make(map[int]bool)
	if first, count := p.next(0, 4, slow); first != 0 || count != 4 {
		t.Fatalf("the slow one is asked for %d from %d on", count, first)
	}
	var order []int
	for {
		first, count := p.next(5, 3, fast)
		if count == 0 {
			break
		}
		order = append(order, first, count)
	}
	if want := []int{5, 3, 8, 2, 4, 1, 0, 1, 1, 1, 2, 1, 3, 1}; !slices.Equal(order, want) {
		t.Errorf("the fast one is asked for %v, want %v", order, want)
	}
}

// must ends the test on an error.
func must[T any](v T, err error) func(testing.TB) T {
	return func(t testing.TB) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}
