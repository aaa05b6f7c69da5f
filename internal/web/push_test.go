package web

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/internal/testing/testenv"
	"tertulia/internal/web/webpush/pushtest"
	"tertulia/internal/web/webtest"
	"tertulia/node"
)

// pushHost is a host whose pushes go to a mock service, and which can restart.
type pushHost struct {
	*host
	service *pushtest.Service
	dir     string
	stop    func()
}

func newPushHost(t *testing.T) *pushHost {
	t.Helper()
	t.Parallel()
	h := &pushHost{host: &host{t: t}, service: &pushtest.Service{T: t}, dir: t.TempDir()}
	h.start()
	h.ok(h.SetUsername(h.ctx, "Ana"))
	h.room = must(h.CreateRoom(h.ctx, "Garden", chat.Lamport))
	h.address = must(h.OpenPhones(h.ctx, chat.PhoneOptions{Room: h.room.ID}))
	return h
}

func (h *pushHost) start() {
	n := must(node.Open(node.Config{
		Dir: h.dir, NodeID: "desk", Listen: []string{"/ip4/127.0.0.1/tcp/0"}, NoMDNS: true, NoDHT: true, Web: node.WebConfig{Listen: "127.0.0.1:0"},
	}))
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	nodeCtx, stopNode := context.WithCancel(context.Background())
	cfg := Config{Log: slog.New(slog.DiscardHandler), pushTransport: h.service.Transport()}
	var serving, running sync.WaitGroup
	running.Go(func() { h.ok(n.Run(nodeCtx)) })
	<-n.Ready()
	serving.Go(func() { h.ok(Serve(ctx, n, cfg)) })
	h.Node, h.ctx, h.stop = n, ctx, func() {
		cancel()
		serving.Wait()
		stopNode()
		running.Wait()
	}
	h.t.Cleanup(h.stop)
}

// subscribed is a page with a subscription at the mock service.
type subscribed struct {
	phone
	*pushtest.Browser
	h       *pushHost
	request object
}

// browserOf returns a subscription for a page that came by address. The node does not have it yet.
func (h *pushHost) browserOf(p phone, address chat.PhoneAddress, pushHost, level string) *subscribed {
	b := h.service.Subscribe(pushHost, p.call(object{"call": "push"}).Key)
	_, code, _ := strings.Cut(address.URL, "#")
	return &subscribed{p, b, h, object{"level": level, "subscription": b, "secret": code[chat.PhoneCodeKey:], "origin": "https://chat.example.org"}}
}

func (h *pushHost) subscribe(name, level string) *subscribed {
	h.t.Helper()
	s := h.browserOf(h.phone(name), h.address, "fcm.googleapis.com", level)
	h.ok(s.tell())
	return s
}

// tell sends the page's request, with changes that are given as pairs of field and value.
func (s *subscribed) tell(changes ...any) error {
	for i := 0; i < len(changes); i += 2 {
		s.request[changes[i].(string)] = changes[i+1]
	}
	_, err := s.Call(object{"call": "push", "push": s.request})
	return err
}

// gets checks the title and the text of the next push, and returns that push.
func (s *subscribed) gets(title, text string) pushtest.Push {
	s.t.Helper()
	select {
	case push := <-s.Pushes:
		var got pushPayload
		if err := json.Unmarshal(push.Payload, &got); err != nil || got.Title != title || !strings.HasPrefix(got.Text, text) || !strings.HasPrefix(got.Tag, got.Room) {
			s.t.Fatalf("got the push %s, want %q and %q", push.Payload, title, text)
		}
		return push
	case <-s.h.ctx.Done():
		s.t.Fatalf("no push with %q", text)
		return pushtest.Push{}
	}
}

// stores waits until the node has n subscriptions on disk.
func (h *pushHost) stores(n int) {
	h.t.Helper()
	for tick := time.Tick(10 * time.Millisecond); len(must(h.PushSubscriptions(context.Background()))) != n; <-tick {
		if h.ctx.Err() != nil {
			h.t.Fatalf("the node does not come to store %d subscriptions", n)
		}
	}
}

func TestAPhoneIsPushedMentionsRepliesAndVotesButNotTheRest(t *testing.T) {
	testenv.Slow(t)
	h := newPushHost(t)
	h.phone("Bia Lima")
	h.say("@Bia, before she asked")
	bia := h.subscribe("Bia", levelImportant)
	bia.send("I am @Bia")
	h.say("Nothing special")
	h.say("Hello @Bia Lima")
	h.say("Hello @Bia")
	if header := bia.gets("Garden", "Ana: Hello @Bia").Header; header.Get("Urgency") != "high" || header.Get("TTL") != "86400" || header.Get("Topic") != "" {
		t.Errorf("the headers are %v", header)
	}
	must(h.Send(h.ctx, chat.Draft{Room: h.room.ID, Text: "Indeed", ReplyTo: bia.final("I am @Bia").Key}))
	bia.gets("Garden", "Ana: Indeed")
	must(h.Send(h.ctx, chat.Draft{Room: h.room.ID, Card: &chat.CardSpec{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"Soup", "Rice"}}}))
	if push := bia.gets("Garden", "Ana: "); !strings.Contains(string(push.Payload), "Lunch?") {
		t.Errorf("the push of a vote is %s", push.Payload)
	}
}

func TestMessageBurstSendsOnePushAndMentionUsesSeparateTopic(t *testing.T) {
	h := newPushHost(t)
	bia := h.browserOf(h.phone("Bia"), h.address, "updates.push.services.mozilla.com", levelAll)
	h.ok(bia.tell())
	drafts := make([]chat.Draft, 30)
	for i := range drafts {
		drafts[i] = chat.Draft{Room: h.room.ID, Text: fmt.Sprint("Note ", i)}
	}
	h.SendAll(h.ctx, drafts)
	ordinary := bia.gets("Garden (30 new)", "Ana: Note 29").Header
	h.say("Held back by the interval")
	h.say("@Bia " + strings.Repeat("<", chat.MaxTextBytes-10)) // JSON expands this character sixfold
	if mention := bia.gets("Garden", "Ana: @Bia <<<").Header; ordinary.Get("Topic") == mention.Get("Topic") {
		t.Errorf("the headers are %v and %v", ordinary, mention)
	}
}

func TestAVisiblePageGetsNoPushUnlessItHasFallenSilent(t *testing.T) {
	testenv.Slow(t)
	h := newPushHost(t)
	bia, caio := h.subscribe("Bia", levelImportant), h.subscribe("Caio", levelImportant)
	h.ok(bia.tell("visible", true))
	h.say("@Bia and @Caio, she reads this")
	caio.gets("Garden", "Ana: @Bia and @Caio")
	bia.call(bia.Look())
	h.say("@Caio again") // takes longer than the node's next look at Bia's page
	caio.gets("Garden", "Ana: @Caio again")
	h.say("@Bia has locked her phone")
	bia.gets("Garden", "Ana: @Bia has locked her phone")
}

func TestASubscriptionSurvivesARestartAndNothingIsRepeated(t *testing.T) {
	h := newPushHost(t)
	bia := h.subscribe("Bia", levelAll)
	h.say("Before")
	bia.gets("Garden", "Ana: Before")
	h.stop()
	h.start()
	h.address = must(h.OpenPhones(h.ctx, chat.PhoneOptions{Room: h.room.ID})) // the same address, once the node listens
	h.phone("Caio")                                                           // shows that the server is running
	h.say("After")
	bia.gets("Garden", "Ana: After")
}

func TestABusyServiceIsRetriedAndAGoneSubscriptionIsDeleted(t *testing.T) {
	testenv.Slow(t)
	h := newPushHost(t)
	bia := h.subscribe("Bia", levelImportant)
	bia.Answers <- pushtest.Status(http.StatusTooManyRequests, "Retry-After", "2")
	bia.Answers <- pushtest.Status(http.StatusServiceUnavailable)
	bia.Answers <- pushtest.Status(http.StatusGone)
	h.say("@Bia one")
	bia.gets("Garden", "Ana: @Bia one")
	h.say("@Bia two")
	bia.gets("Garden (2 new)", "Ana: @Bia two")
	bia.gets("Garden (2 new)", "Ana: @Bia two")
	h.stores(0)
}

func TestAServiceThatHangsDelaysNoOtherService(t *testing.T) {
	h := newPushHost(t)
	hanging, release := make(chan struct{}, 2*maxPosting), make(chan struct{})
	var slow []*subscribed
	for i := range maxPosting + 3 {
		s := h.subscribe(fmt.Sprint("Phone ", i), levelAll)
		s.Answers <- func(http.ResponseWriter, *http.Request) {
			hanging <- struct{}{}
			<-release
		}
		s.Close()
		slow = append(slow, s)
	}
	bia := h.browserOf(h.phone("Bia"), h.address, "web.push.apple.com", levelImportant)
	h.ok(bia.tell())
	h.say("To all")
	for range maxPosting {
		<-hanging
	}
	h.say("@Bia")
	bia.gets("Garden", "Ana: @Bia")
	if len(hanging) > 0 {
		t.Errorf("%d requests exceed the limit", len(hanging))
	}
	close(release)
	for _, s := range slow {
		<-s.Pushes // also those that had to wait
	}
}

func TestSubscriptionEndsOnOptOutRemovalRevocationExpiryOrLeave(t *testing.T) {
	h := newPushHost(t)
	bia := h.subscribe("Bia", levelAll)
	h.subscribe("Caio", levelAll).Close()
	h.subscribe("Davi", levelAll).Close()
	h.stores(3)
	h.ok(bia.tell("level", ""))
	h.stores(2)
	h.ok(h.RemoveMember(h.ctx, h.room.ID, "Caio"))
	h.stores(1)
	h.ok(h.RevokePhones(h.ctx, h.address.ID))
	h.stores(0)

	h.address = must(h.OpenPhones(h.ctx, chat.PhoneOptions{Room: h.room.ID, Expires: 3 * time.Second}))
	h.subscribe("Eva", levelAll).Close()
	h.stores(0)

	h.address = must(h.OpenPhones(h.ctx, chat.PhoneOptions{Room: h.room.ID}))
	h.subscribe("Gil", levelAll).Close()
	h.ok(h.LeaveRoom(h.ctx, h.room.ID))
	h.stores(0)
}

func TestABadSubscriptionIsRefusedAndNotStored(t *testing.T) {
	h := newPushHost(t)
	p := h.phone("Bia")
	_, ownCode, _ := strings.Cut(must(h.OpenPhones(h.ctx, chat.PhoneOptions{Mine: true})).URL, "#")
	for _, c := range []struct {
		field string
		value any
		want  chat.Code
	}{
		{"subscription", h.service.Subscribe("push.example.org", ""), chat.CodeForbidden},
		{"subscription", object{"endpoint": "https://fcm.googleapis.com/a"}, chat.CodeInvalid},
		{"level", "loud", chat.CodeInvalid},
		{"origin", strings.Repeat("x", maxOriginBytes+1), chat.CodeInvalid},
		{"secret", "unknown", chat.CodeExpired},
		{"secret", ownCode[chat.PhoneCodeKey:], chat.CodeExpired},
	} {
		if err := h.browserOf(p, h.address, "fcm.googleapis.com", levelAll).tell(c.field, c.value); codeOf(err) != c.want {
			t.Errorf("%s %.40v: %v", c.field, c.value, err)
		}
	}
	h.stores(0)
}

func TestPushSubscriptionsAreOnePerBrowserAndLimitedPerPerson(t *testing.T) {
	h := newPushHost(t)
	first := h.subscribe("Bia", levelImportant)
	h.ok(first.tell())
	h.stores(1)
	moved := h.browserOf(first.phone, h.address, "fcm.googleapis.com", levelImportant)
	h.ok(moved.tell("origin", "https://box.example.org"))
	h.stores(1)

	moved.phone = h.phone("Caio") // the browser signs in as another person, as after a merge
	h.ok(moved.tell())
	h.stores(1)
	h.say("@Bia")
	h.say("@Caio")
	moved.gets("Garden", "Ana: @Caio")

	for i := range maxPersonSubscriptions + 1 {
		h.ok(h.browserOf(first.phone, h.address, "fcm.googleapis.com", levelAll).tell("browser", fmt.Sprint(i)))
	}
	h.stores(1 + maxPersonSubscriptions)
}

func TestTheOwnerIsPushedDirectMessagesButNotMutedOrReadRooms(t *testing.T) {
	testenv.Slow(t)
	h := newPushHost(t)
	bruno := startNode(t, node.Config{NodeID: "laptop"})
	h.ok(bruno.SetUsername(h.ctx, "Bruno"))
	bruno.room = must(bruno.JoinRoom(h.ctx, must(h.Invite(h.ctx, chat.InviteOptions{Room: h.room.ID}))))
	bruno.until("Bruno has joined", func(r chat.Room) bool { return r.State == chat.Joined })
	address := must(h.OpenPhones(h.ctx, chat.PhoneOptions{Mine: true}))
	own := h.browserOf(h.enter(address.URL, webtest.Person{Key: "own"}), address, "fcm.googleapis.com", levelImportant)
	h.ok(own.tell())
	bia := h.subscribe("Bia", levelImportant)

	fromAna := h.say("I am @Ana")
	bruno.say("Nothing special")
	bruno.say("Hello @Ana")
	own.gets("Garden", "Bruno: Hello @Ana")

	bruno.say("The window shows this to @Ana")
	h.until("the message is here", func(r chat.Room) bool {
		return strings.HasPrefix(r.Last.Text, "The window") && r.Last.State == chat.Final
	})
	h.ok(h.MarkRead(h.ctx, h.room.ID, must(h.Room(h.ctx, h.room.ID)).Last.Position))
	direct := must(bruno.OpenDirect(h.ctx, h.room.ID, "", must(h.Page(h.ctx, chat.PageQuery{Room: h.room.ID, Around: fromAna, Limit: 1})).Messages[0].SenderID))
	must(bruno.Send(h.ctx, chat.Draft{Room: direct.ID, Text: "Between us"}))
	own.gets("Bruno", "Bruno: Between us")
	must(bruno.Send(h.ctx, chat.Draft{Room: direct.ID, Text: "Silent, because she has not accepted"}))

	for _, text := range []string{"@Bia one", "@Bia two"} { // these outlast the interval of the owner's pushes
		h.say(text)
		bia.gets("Garden", "Ana: "+text)
	}
	h.ok(h.AnswerRequest(h.ctx, direct.ID, true))
	h.ok(h.SetRoomSettings(h.ctx, h.room.ID, chat.RoomSettings{Notify: chat.NotifyNone}))
	bruno.say("Muted for @Ana but not for @Bia")
	bia.gets("Garden", "Bruno: Muted")
	must(bruno.Send(h.ctx, chat.Draft{Room: direct.ID, Text: "The last"}))
	own.gets("Bruno", "Bruno: The last")
}

func TestAnOldMessageThatArrivesLateIsNotPushed(t *testing.T) {
	h := newPushHost(t)
	bia, caio := h.subscribe("Bia", levelImportant), h.phone("Caio")
	old := caio.Draft("@Bia yesterday")
	old["written"] = time.Now().Add(-2 * maxNewsAge).UnixMilli()
	caio.call(object{"call": "send", "draft": old})
	caio.send("@Bia today")
	bia.gets("Garden", "Caio: @Bia today")
}

func TestInPageNotificationsFollowLevelWithoutPushSubscription(t *testing.T) {
	h := newPushHost(t)
	p := h.phone("Bia")
	p.call(object{"call": "push", "push": object{"level": levelImportant}})
	h.say("Nothing special")
	p.final("Nothing special")
	must(h.Send(h.ctx, chat.Draft{Room: h.room.ID, Card: &chat.CardSpec{Type: chat.CardPoll, Title: "Lunch?", Options: []string{"Soup", "Rice"}}}))
	p.until("it is notified", func() bool { return p.Notify.Text != "" })
	if p.Notify.Title != "Garden" || !strings.Contains(p.Notify.Text, "Lunch?") {
		t.Errorf("got %+v", p.Notify)
	}
}

func TestTheOwnerIsPushedARequestToJoin(t *testing.T) {
	h := newPushHost(t)
	h.ok(h.SetRule(h.ctx, h.room.ID, chat.RuleAsk, true))
	h.until("approval is required", func(r chat.Room) bool { return len(r.Rules) > 0 })
	address := must(h.OpenPhones(h.ctx, chat.PhoneOptions{Mine: true}))
	own := h.browserOf(h.enter(address.URL, webtest.Person{Key: "own"}), address, "fcm.googleapis.com", levelImportant)
	h.ok(own.tell())
	must(webtest.Open(h.ctx, h.address.URL, webtest.Person{Name: "Bia"}))
	own.gets("Garden", "“Bia” would like to join")
}

// countingNode counts how often new messages are read.
type countingNode struct {
	*node.Node
	reads atomic.Int32
}

func (n *countingNode) Since(ctx context.Context, room string, arrival uint64, limit int) ([]chat.Message, error) {
	n.reads.Add(1)
	return n.Node.Since(ctx, room, arrival, limit)
}

func TestMaxSubscriptionsShareOneReadAndIdlePusherSetsNoTimer(t *testing.T) {
	h := newPushHost(t)
	h.subscribe("Bia", levelAll).Close()
	records := must(h.PushSubscriptions(h.ctx))
	record := slices.Collect(maps.Values(records))[0]
	for i := len(records); i < maxSubscriptions; i++ {
		records[fmt.Sprint(i)] = record
	}
	h.ok(h.SavePushSubscriptions(h.ctx, records))
	n := &countingNode{Node: h.Node}
	p := must(newPusher(h.ctx, n, Config{Log: slog.New(slog.DiscardHandler), pushTransport: h.service.Transport()}, new(sync.Map)))
	if next := p.postDue(h.ctx, time.Now()); !next.IsZero() {
		t.Errorf("an idle pusher wakes at %v", next)
	}
	h.say("To all")
	n.reads.Store(0)
	p.readNews(h.ctx, chat.Changes{All: true})
	queued := 0
	for _, s := range p.subscriptions {
		queued += len(s.pending)
	}
	if queued != maxSubscriptions || n.reads.Load() != 1 {
		t.Errorf("%d reads queue %d pushes", n.reads.Load(), queued)
	}
	go func() { (<-p.calls)() }()
	if err := p.subscribe(h.ctx, "one more", nil, pushRecord{Room: h.room.ID, Person: "another"}); !errors.Is(err, errPushFull) {
		t.Errorf("a subscription above the limit: %v", err)
	}
}

func TestOnlyPublicDNSOriginIsUsedAsPushContact(t *testing.T) {
	for origin, isPublic := range map[string]bool{
		"https://chat.example.org:8443": true,
		"https://192.168.1.7:8443":      false,
		"https://[2001:db8::1]":         false,
		"https://box.local":             false,
		"https://box":                   false,
		"http://localhost:8080":         false,
	} {
		if contact := contactAt(origin); (contact == origin) != isPublic {
			t.Errorf("the contact of %s is %s", origin, contact)
		}
	}
}
