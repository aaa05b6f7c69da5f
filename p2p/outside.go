package p2p

import ma "github.com/multiformats/go-multiaddr"

// Outside reports whether nodes in other networks can connect to this one directly. known is false until one
// of them has tried.
func (b *base) Outside() (reachable, known bool) {
	h, ok := b.host.(interface {
		ConfirmedAddrs() (reachable, unreachable, unknown []ma.Multiaddr)
	})
	if !ok {
		return false, false
	}
	yes, no, _ := h.ConfirmedAddrs()
	return len(yes) > 0, len(yes)+len(no) > 0
}
