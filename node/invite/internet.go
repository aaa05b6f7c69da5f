package invite

import (
	"encoding/binary"
	"net/netip"

	"tertulia/ordering"
)

// A link from a node that uses the public DHT has a second section after its checksum:
//
//	tag, number of DHT nodes, IPv4 address and port of each, length of the ticket, ticket, checksum of the whole link
//
// An invite from a node that does not use the DHT has that section with another tag, for the sake of its ticket.
// Every version ignores the text that follows a link, so versions without this section still accept the link.

// MaxDHTNodes is the maximum number of DHT nodes in a link.
const MaxDHTNodes = 4

// The tags of the second section. Versions up to 0.4.0 ignore a section with ticketTag.
const (
	internetTag = 1
	ticketTag   = 2
)

// internetSection is the content of the second section.
type internetSection struct {
	nodes       []netip.AddrPort
	ticket      string
	isSearchOff bool // the link's author does not use the DHT
}

// addInternet ends the first section of a link, and appends the second one without its checksum.
func addInternet(e *ordering.Encoder, section internetSection) {
	var count uint8
	var packed []byte
	for _, node := range section.nodes {
		if node.Addr().Is4() && count < MaxDHTNodes {
			packed = append(packed, node.Addr().AsSlice()...)
			packed = binary.BigEndian.AppendUint16(packed, node.Port())
			count++
		}
	}
	addChecksum(e)
	if section.isSearchOff {
		e.U8(ticketTag)
	} else {
		e.U8(internetTag)
	}
	e.U8(count)
	e.Raw(packed)
	addText(e, section.ticket)
}

// readInternet decodes the second section, which starts at the given offset of the link's bytes. found is false
// if the section is missing or damaged.
func readInternet(link []byte, offset int) (section internetSection, found bool) {
	d := ordering.Decoder{B: link[offset:]}
	tag := d.U8()
	d.Check(tag == internetTag || tag == ticketTag)
	section.isSearchOff = tag == ticketTag
	for range readCount(&d, MaxDHTNodes) {
		var ip [4]byte
		d.Fill(ip[:])
		section.nodes = append(section.nodes, netip.AddrPortFrom(netip.AddrFrom4(ip), d.U16()))
	}
	section.ticket = readText(&d)
	if d.Err != nil || !checks(link[:len(link)-len(d.B)], d.B) {
		return internetSection{}, false
	}
	return section, true
}

// internetLink is a pointer to a link that can have the second section.
type internetLink interface {
	setInternet(section internetSection)
}

func (l *Link) setInternet(section internetSection) {
	l.Internet = !section.isSearchOff
	l.DHTNodes = section.nodes
	l.Ticket = section.ticket
}

func (a *Attach) setInternet(section internetSection) {
	a.Internet = !section.isSearchOff
	a.DHTNodes = section.nodes
}
