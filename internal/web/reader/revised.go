package reader

import (
	"tertulia/chat"
	"tertulia/internal/view/present"
)

// blockEntries is the number of consecutive final indexes in a block. Edited and deleted messages are looked up by
// block, so that phones share the queries although each has read up to another message.
const blockEntries = 500

// blockOf returns the number of the block that contains a final index. Indexes start at 1.
func blockOf(index uint64) uint32 { return uint32((index - 1) / blockEntries) }

// revisedIn returns the edited and deleted messages in a block, by ID. It may also return some of later blocks.
func (a *roomCache) revisedIn(block uint32) (map[string]*chat.Message, error) {
	type key struct{ block uint32 }
	return cached(&a.ofRoom, key{block}, func() (map[string]*chat.Message, error) {
		page, err := a.Node.Page(a.ctx, chat.PageQuery{
			Room:  a.room,
			After: present.FinalPosition(uint64(block) * blockEntries),
			Limit: blockEntries,
		})
		revised := map[string]*chat.Message{}
		for i := range page.Messages {
			if m := &page.Messages[i]; m.Deleted() || m.Edited {
				revised[m.ID] = new(*m) // a copy, so that the page is not kept
			}
		}
		return revised, err
	})
}
