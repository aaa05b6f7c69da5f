package node

import (
	"slices"
	"testing"

	"tertulia/chat"
	"tertulia/storage/files"
)

func TestASenderIsWarnedUntilAMemberHasAllOfTheFile(t *testing.T) {
	t.Parallel()
	a, b, goOn := haltingPair(t)
	warned := func() bool {
		return slices.ContainsFunc(must(a.View(t.Context()))(t).Warnings, func(w chat.Warning) bool {
			return w.Kind == chat.WarnUpload && w.File == "beach.bin" && w.RoomID == a.inner().ID.String()
		})
	}
	data := randomBytes(300 << 10)
	id := a.sends("beach.bin", data, "").ID
	a.until("the sender is warned", warned)
	close(goOn)
	b.untilShown(id)
	b.receives(id, data)
	file := files.ID(must(a.host.Store.Files(t.Context(), a.inner().ID, 1))(t)[0].Line.File.ID)
	defer a.cache.Serving(a.inner(), b.device(), file)() // the file is still asked for
	a.until("the warning ends", func() bool { return !warned() })
}
