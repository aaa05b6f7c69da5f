package sim

import (
	"errors"
	"time"

	"tertulia/ordering"
	"tertulia/ordering/room"
)

const fetchTimeout = time.Second

var errTimeout = errors.New("sim: timed out")

// roundTrip simulates a request to peer. read runs when the request arrives. It returns the runs in the
// response, and a function that runs on n when the response arrives. If either message is lost, n calls failed
// after fetchTimeout.
func (n *node) roundTrip(peer *node, read func() ([]ordering.Run, func()), failed func(error)) {
	w, life, session := n.w, n.life, n.peerStates[peer.i].session
	there, back := w.links[n.i][peer.i], w.links[peer.i][n.i]
	end := func(d time.Duration, f func()) {
		w.after(d, func() {
			n.input(func() {
				if n.life == life && n.core != nil {
					f()
				}
			})
		})
	}
	fail := func() { end(fetchTimeout+replyLags*w.lagBetween(n.i, peer.i), func() { failed(errTimeout) }) }
	reach := func() bool {
		lost := there.loss > 0 && w.net.Float64() < there.loss
		return n.life == life && session != 0 && n.peerStates[peer.i].session == session && peer.peerStates[n.i].session == session &&
			peer.runs() && there.open() && back.open() && !lost
	}
	request := w.rec.send(n, peer, chatHeader("FETCH"))
	w.after(w.transitTime(there), request.intercept(func() {
		if !reach() {
			request.lose()
			fail()
			return
		}
		request.receive(func() {})
		runs, handle := read()
		response := w.rec.send(peer, n, chatHeader("FETCHED"), runs...)
		w.after(w.transitTime(back), response.intercept(func() {
			if !reach() {
				response.lose()
				fail()
				return
			}
			end(0, func() { response.receive(handle) })
		}, fail))
	}, fail))
}

// serve answers a fetch with a page from the peer's disk.
func (n *node) serve(f room.Fetch) {
	w, peer := n.w, n.w.find(f.From)
	w.note(n.i, "  fetch from n%d", peer.i)
	n.roundTrip(peer, func() (runs []ordering.Run, handle func()) {
		page := peer.disk.page(f.Wants, 1+w.net.IntN(pageRuns))
		if peer.seesAsFormer(n) || peer.withholdsEntries || n.mailboxFull {
			page = nil
		}
		for _, v := range page {
			runs = append(runs, v.Run())
		}
		return runs, func() {
			w.note(n.i, "fetched %d runs from n%d", len(page), peer.i)
			for _, v := range page {
				n.checkRefusal(n.core.Pulled(n.clock(), f.From, n.erased(peer, v)))
			}
			n.core.Fetched(n.clock(), f.From, nil)
		}
	}, func(err error) { n.core.Fetched(n.clock(), f.From, err) })
}

// serveFinals answers a fetch of a part of the final list.
func (n *node) serveFinals(f room.FetchFinals) {
	w, peer := n.w, n.w.find(f.From)
	w.note(n.i, "  fetch finals after %d from n%d", f.After, peer.i)
	n.roundTrip(peer, func() (runs []ordering.Run, handle func()) {
		part := peer.disk.listed(peer.history(), f.After, 1+w.net.IntN(pageFinals))
		if peer.seesAsFormer(n) {
			part = nil
		}
		return nil, func() {
			if len(part) > 0 {
				n.core.FinalsPulled(n.clock(), f.From, f.After+1, part)
			}
			n.core.FinalsEnded(n.clock(), f.From, nil)
		}
	}, func(err error) { n.core.FinalsEnded(n.clock(), f.From, err) })
}
