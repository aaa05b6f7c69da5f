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
	w := n.w
	incarnation := n.incarnation
	session := n.peerStates[peer.i].session
	there, back := w.links[n.i][peer.i], w.links[peer.i][n.i]
	// completeAfter runs f on n's event loop after d, unless n has restarted or has no core.
	completeAfter := func(d time.Duration, f func()) {
		w.after(d, func() {
			n.input(func() {
				if n.incarnation == incarnation && n.core != nil {
					f()
				}
			})
		})
	}
	fail := func() {
		timeout := fetchTimeout + replyLags*w.lagBetween(n.i, peer.i)
		completeAfter(timeout, func() { failed(errTimeout) })
	}
	// getsThrough decides whether the request or the response arrives.
	getsThrough := func() bool {
		if there.loss > 0 && w.netRand.Float64() < there.loss {
			return false
		}
		sameSession := n.peerStates[peer.i].session == session && peer.peerStates[n.i].session == session
		connected := n.incarnation == incarnation && session != 0 && sameSession
		linksOpen := there.open() && back.open()
		return connected && linksOpen && peer.isRunning()
	}
	request := w.rec.send(n, peer, chatHeader("FETCH"))
	w.after(w.transitTime(there), request.intercept(func() {
		if !getsThrough() {
			request.lose()
			fail()
			return
		}
		request.receive(func() {})
		runs, handle := read()
		response := w.rec.send(peer, n, chatHeader("FETCHED"), runs...)
		w.after(w.transitTime(back), response.intercept(func() {
			if !getsThrough() {
				response.lose()
				fail()
				return
			}
			completeAfter(0, func() { response.receive(handle) })
		}, fail))
	}, fail))
}

// fetchRuns fetches a page of runs from a peer's disk and passes it to n's core.
func (n *node) fetchRuns(f room.Fetch) {
	w := n.w
	peer := n.w.nodeByDevice(f.From)
	w.note(n.i, "  fetch from n%d", peer.i)
	n.roundTrip(peer, func() (runs []ordering.Run, handle func()) {
		page := peer.disk.page(f.Wants, 1+w.netRand.IntN(pageRuns))
		if peer.seesAsFormer(n) || peer.withholdsEntries || n.mailboxFull {
			page = nil
		}
		for _, v := range page {
			runs = append(runs, v.Run())
		}
		return runs, func() {
			w.note(n.i, "fetched %d runs from n%d", len(page), peer.i)
			for _, v := range page {
				n.checkRefusal(n.core.Pulled(n.clock(), f.From, n.maybeErase(peer, v)))
			}
			n.core.Fetched(n.clock(), f.From, nil)
		}
	}, func(err error) { n.core.Fetched(n.clock(), f.From, err) })
}

// fetchFinals fetches a part of a peer's final list and passes it to n's core.
func (n *node) fetchFinals(f room.FetchFinals) {
	w := n.w
	peer := n.w.nodeByDevice(f.From)
	w.note(n.i, "  fetch finals after %d from n%d", f.After, peer.i)
	w.stats.Messages++
	n.roundTrip(peer, func() (runs []ordering.Run, handle func()) {
		part := peer.disk.listed(peer.history(), f.After, 1+w.netRand.IntN(pageFinals))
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
