package status

import "tertulia/p2p"

// Online counts the members of our rooms that are connected: whoever else is
// connected is no company.
func (rp *Reporter) Online() (count int) {
	for _, p := range rp.host.Net.Peers() {
		if p.Member && (p.State == p2p.Connected || p.State == p2p.Suspected && rp.host.Connections.SeemsOnline(p.Device)) {
			count++
		}
	}
	return count
}
