package node

import (
	"bytes"
	"testing"
	"time"

	"tertulia/chat"
	"tertulia/node/internal/recognition"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// unacquainted returns two members of one room who do not know of each other, while all other members are off.
func unacquainted(t *testing.T) (cai, dee *rig) {
	all := party(t, "ana", "ben")
	ana, ben := all[0], all[1]
	ben.stop()
	dee = start(t, loopback(t, "dee"))
	dee.join(ana.invite(chat.InviteOptions{}))
	ana.stop()
	dee.stop()
	ben = ben.again()
	cai = start(t, loopback(t, "cai"))
	cai.join(ben.invite(chat.InviteOptions{}))
	ben.stop()
	return cai, dee.again()
}

func TestNewcomersWhoDoNotKnowOfEachOtherExchangeMessages(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cai, dee := unacquainted(t)
		fromCai, fromDee := cai.say("from Cai"), dee.say("from Dee")
		cai.host.Net.Meet(dee.host.Net.Addrs()) // as if they were on one network
		dee.untilRead("from Cai", func(m chat.Message) bool { return m.ID == fromCai.ID })
		cai.untilRead("from Dee", func(m chat.Message) bool { return m.ID == fromDee.ID })
	})
}

// unacquaintedAfterRemoval is like unacquainted, but only Dee knows that Eve was removed.
func unacquaintedAfterRemoval(t *testing.T) (cai, dee, eve *rig) {
	nodes := allOff(t, "Ana", "Ben", "Eve")
	ana, ben, eve := nodes[0], nodes[1], nodes[2]
	admit := func(member *rig, name string) *rig {
		newcomer := start(t, loopback(t, name))
		newcomer.join(member.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		newcomer.stop()
		return newcomer
	}
	ana.workAlone(func() {
		ana.succeeds(ana.RemoveMember(t.Context(), lobby, "Eve"))
		dee = admit(ana, "dee")
	})
	ben.workAlone(func() { cai = admit(ben, "cai") })
	return cai, dee, eve
}

func TestNewcomersRecognizeEachOtherIfOnlyOneKnowsOfARemoval(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cai, dee, _ := unacquaintedAfterRemoval(t)
		switchOn(cai, dee)
		fromCai, fromDee := cai.say("from Cai"), dee.say("from Dee")
		dee.untilRead("from Cai", func(m chat.Message) bool { return m.ID == fromCai.ID })
		cai.untilRead("from Dee", func(m chat.Message) bool { return m.ID == fromDee.ID })
		cai.wantMembers(4)
	})
}

// replacedAlone replaces each of the stopped computers while nobody else is on, and returns the stopped replacements.
func replacedAlone(t *testing.T, computers ...*rig) (laptops []*rig) {
	t.Helper()
	for _, old := range computers {
		old.workAlone(func() {
			laptop := old.linkNew("laptop")
			time.Sleep(meetingTime)
			laptop.succeeds(laptop.RemoveDevice(t.Context(), p2p.PeerIDOf(old.host.Device)))
			time.Sleep(meetingTime)
			laptop.stop()
			laptops = append(laptops, laptop)
		})
	}
	return laptops
}

func wantToReachEachOther(pair []*rig) {
	for i, r := range pair {
		id := r.say("hello").ID
		pair[1-i].untilRead("hello", func(m chat.Message) bool { return m.ID == id })
	}
}

func TestTwoReplacementsRecognizeEachOtherAlthoughEachHasMissedTheOther(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		laptops := replacedAlone(t, allOff(t, "Ana", "Ben")...)
		switchOn(laptops...)
		wantToReachEachOther(laptops)
	})
}

func TestTwoReplacementsRecognizeEachOtherAfterAnotherGroupHasToldOfTheUnlinkings(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		pair := acquainted(t, "Ana", "Ben")
		cid := start(t, loopback(t, "Cid"))
		link := must(cid.Invite(t.Context(), chat.InviteOptions{Room: cid.create("club").ID}))(t)
		for _, r := range pair {
			r.untilState(must(r.JoinRoom(t.Context(), link))(t).ID, chat.Joined)
		}
		time.Sleep(meetingTime)
		switchOff(pair[0], pair[1], cid)
		laptops := replacedAlone(t, pair...)
		meetBriefly(cid, laptops[0])
		meetBriefly(cid, laptops[1])
		meetBriefly(cid, laptops[0])
		switchOn(laptops...)
		wantToReachEachOther(laptops)
	})
}

func TestNewcomerDoesNotRevealItselfToAHolderOfAnOldKey(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		_, dee, eve := unacquaintedAfterRemoval(t)
		switchOn(eve)
		guest := start(t, loopback(t, "guest")) // Eve does not know of her removal, and gives it the old key
		guest.join(eve.invite(chat.InviteOptions{}))
		time.Sleep(meetingTime)
		switchOff(eve, guest)
		switchOn(dee, guest)
		time.Sleep(time.Minute)
		if shown := guest.host.Connections.CountShown(dee.device()) - 1; shown > 0 {
			t.Errorf("Dee has shown %d entries to the guest", shown)
		}
		if guest.inner().View().Eligible(dee.device()) || dee.host.Connections.IsRecognized(guest.device(), dee.inner().ID) {
			t.Error("Dee and the guest have recognized each other")
		}
	})
}

func TestOutsiderWithWrongProofsIsNotRecognized(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cai, _ := unacquainted(t)
		outsider := start(t, loopback(t, "eve"))
		outsider.create(lobby)
		outsider.host.Net.Meet(cai.host.Net.Addrs())
		time.Sleep(10 * time.Second)
		for _, size := range []int{0, 5, 16, 1024, 100_000, 200_000} {
			request := wire.MailRequest{Call: recognition.Call, Data: bytes.Repeat([]byte{0}, size)}
			must(outsider.host.Net.Mail(t.Context(), cai.device(), request))(t)
		}
		time.Sleep(time.Second)
		if cai.host.Connections.IsRecognized(outsider.device(), cai.inner().ID) {
			t.Error("the outsider is recognized")
		}
		if refused := must(outsider.Status(t.Context()))(t).Refused; len(refused) > 0 {
			t.Errorf("the outsider was sent messages of the room: %v", refused)
		}
	})
}
