package reader

import (
	"tertulia/chat"
	"tertulia/internal/view/present"
)

// blockEntries is the number of consecutive final indexes in a block. Deleted messages are looked up by block, so that
// phones share the queries although each has read up to another message.
const blockEntries = 500

// blockOf returns the number of the block that contains a final index. Indexes start at 1.
func blockOf(index uint64) uint32 { return uint32((index - 1) / blockEntries) }

// deletedIn returns the IDs of the deleted messages in a block. It may also return some of later blocks.
func (a *roomCache) deletedIn(block uint32) (map[string]bool, error) {
	type key struct{ block uint32 }
	return cached(&a.ofRoom, key{block}, func() (map[string]bool, error) {
		page, err := a.Node.Page(a.ctx, chat.PageQuery{Room: a.room, After: present.FinalPosition(uint64(block) * blockEntries), Limit: blockEntries})
		deleted := map[string]bool{}
		for i := range page.Messages {
			if m := &page.Messages[i]; m.Deleted() {
				deleted[m.ID] = true
			}
		}
		return deleted, err
	})
}
