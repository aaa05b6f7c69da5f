package present

import "testing"

func TestViewportUpdateIsQueuedAgainAfterRequestQueueWasFull(t *testing.T) {
	s := &Session{requests: make(chan *request, 1)}
	s.inView.Store(&inView{})
	s.ask(request{kind: reqRefresh})
	s.SetInView("lobby", []string{"n1/1"})
	<-s.requests
	if s.SetInView("lobby", []string{"n1/2"}); s.Backlog() != 1 {
		t.Error("no request was queued")
	}
}
