package node

import "testing"

func TestAFileComesThoughAnotherRoomNamedItFirst(t *testing.T) {
	t.Parallel()
	nodes := party(t, "n1", "n2")
	a, b, data := nodes[0], nodes[1], randomBytes(300<<10)
	b.fetchesBelow(1)
	empty := must(b.find(t.Context(), b.create("empty").ID))(t)
	for _, size := range []uint64{300 << 10, 299 << 10, 1} {
		id := a.sends("plan", data, "").ID
		b.untilShown(id)
		named := *must(b.row(t.Context(), b.inner(), id))(t).Line.File
		named.Size = size
		b.cabinet.fetch(empty.shared, b.device(), &named)
		b.cabinet.fetch(b.inner().shared, b.device(), &named) // here the lie is found out
		b.receives(id, data)
	}
}
