package node

import "testing"

func TestFileDownloadsDespiteConflictingFetchFromAnotherRoom(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		nodes := party(t, "n1", "n2")
		a, b, data := nodes[0], nodes[1], randomBytes(300<<10)
		b.fetchesBelow(1)
		empty := must(b.rooms.Find(t.Context(), b.create("empty").ID))(t)
		for _, size := range []uint64{300 << 10, 299 << 10, 1} {
			id := a.sends("plan", data, "").ID
			b.untilShown(id)
			named := *must(b.Node.history.Row(t.Context(), b.inner(), id))(t).Line.File
			named.Size = size
			b.cache.Fetch(empty, b.device(), &named)
			b.cache.Fetch(b.inner(), b.device(), &named) // here the lie is found out
			b.receives(id, data)
		}
	})
}
