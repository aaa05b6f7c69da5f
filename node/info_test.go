package node

import "testing"

func TestInfoReportsThirdPartyImportedMessageAsUnsigned(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		n := start(t, loopback(t, "n1"))
		must(n.bring(nil, told(1, "Ana", "one"), told(2, "Bob", "two")))(t)
		last := n.archived(family.Name)[1]
		info := must(n.Info(t.Context(), last.RoomID, last.ID))(t)
		if info.Signed || info.Author.Fingerprint != "" || info.Author.PeerID != "" || info.Parents != nil || info.Message.Text != "two" {
			t.Errorf("%+v", info)
		}
	})
}
