package ui

import (
	"strings"
	"testing"

	"fyne.io/fyne/v2"

	"tertulia/chat"
)

func TestTheBannerSpeaksOnlyWhenSomethingIsTheMatterForTheReader(t *testing.T) {
	waits := func(reason chat.WaitReason, members ...string) chat.Room {
		return chat.Room{State: chat.Joined, Members: 3, Online: 2, Total: 5, FinalIndex: 4, Waiting: chat.Waiting{Reason: reason, Members: members, Index: 7}}
	}
	last := func(mine bool, received int) chat.Room {
		r := waits(chat.WaitNobody, "Bob")
		r.Last = &chat.Message{Mine: mine, Received: received}
		return r
	}
	forked := waits("")
	forked.Forked = []string{"B\u202eob"}
	for _, c := range []struct {
		name string
		room chat.Room
		want string
	}{
		{"all is well", waits(""), ""},
		{"joining", chat.Room{State: chat.Joining, Waiting: chat.Waiting{Reason: chat.WaitHistory}}, ""},
		{"removed", waits(chat.WaitRemoved), ""}, // is told in place of the composer
		{"alone", waits(chat.WaitAlone), ""},
		{"others see another order", waits(chat.WaitDiffers), textWaitDiffers},
		{"nobody there, and nobody got the last words", last(true, 1), textWaitNobody},
		{"nobody there, who has them", last(true, 2), ""},
		{"nobody there, and others spoke last", last(false, 0), ""},
		{"an answer is missing", waits(chat.WaitAnswer, "Bob"), ""},
		{"somebody is away", waits(chat.WaitReturn, "Carol", "Émile"), ""},
		{"two write as one", forked, `Somebody may be pretending to be B\u202eob. Check with them in person.`},
	} {
		if got := waitingText(&c.room); got != c.want {
			t.Errorf("%s:\n got %q\nwant %q", c.name, got, c.want)
		}
	}
}

func TestTheHeaderSaysWhoseComputerMessagesWaitFor(t *testing.T) {
	waits := func(reason chat.WaitReason, last chat.State, members ...string) chat.Room {
		return chat.Room{State: chat.Joined, Members: 5, Online: 3, Last: &chat.Message{State: last}, Waiting: chat.Waiting{Reason: reason, Members: members}}
	}
	enough := func(some int, members ...string) chat.Room {
		r := waits(chat.WaitReturn, chat.Tentative, members...)
		r.Waiting.Enough = some
		return r
	}
	const usual = "5 members, 3 online"
	for _, c := range []struct {
		name string
		room chat.Room
		want string
	}{
		{"the only admin is away", waits(chat.WaitReturn, chat.Tentative, "Ana"), "Until Ana’s computer is on, the newest messages may change places."},
		{"two are away", waits(chat.WaitReturn, chat.Tentative, "Ana", "Ben"), "Until the computers of Ana and Ben are on, the newest messages may change places."},
		{"one of two has to return", enough(1, "Ana", "Ben"), "Until Ana or Ben’s computer is on, the newest messages may change places."},
		{"two of three have to return", enough(2, "Ana", "Ben", "Cid"), "Until the computers of 2 of Ana, Ben and Cid are on, the newest messages may change places."},
		{"nothing has been said since", waits(chat.WaitReturn, chat.Final, "Ana"), usual},
		{"somebody is soon left out", waits(chat.WaitAnswer, chat.Tentative, "Ana"), usual},
	} {
		h := header{room: c.room}
		if got, _ := h.about(); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func TestTheConnectionIsSilentWhileItIsWell(t *testing.T) {
	three := []chat.Room{{State: chat.Joined, Members: 3, Online: 3}}
	for _, c := range []struct {
		name string
		view chat.View
		want string
		dot  string
	}{
		{"starting", chat.View{Healthy: true}, textConnecting, string(colorOffline)},
		{"disk", chat.View{NodeID: "n1", Online: 2, Rooms: three}, textDiskTrouble, "error"},
		{"two", chat.View{NodeID: "n1", Healthy: true, Online: 2, Rooms: three}, "", string(colorOnline)},
		{"no company", chat.View{NodeID: "n1", Healthy: true, Rooms: []chat.Room{{State: chat.Joined, Members: 1, Online: 1}}}, "", string(colorOnline)},
		{"nobody", chat.View{NodeID: "n1", Healthy: true, Online: 2, Rooms: []chat.Room{{State: chat.Joined, Members: 3, Online: 1}}}, textNobody, string(colorOffline)},
		{"joining", chat.View{NodeID: "n1", Healthy: true, Rooms: []chat.Room{{State: chat.Joining}}}, "", string(colorOnline)},
	} {
		if got, dot := networkText(&c.view, &link{}); got != c.want || string(dot) != c.dot {
			t.Errorf("%s: %q, %s; want %q, %s", c.name, got, dot, c.want, c.dot)
		}
	}
}

func TestNamesAreJoinedAsASentenceDoes(t *testing.T) {
	for want, names := range map[string][]string{
		"":                           nil,
		"Bob":                        {"Bob"},
		"Bob and Carol":              {"Bob", "Carol"},
		"Bob, Carol and Dan":         {"Bob", "Carol", "Dan"},
		"Bob, Carol, Dan and 2 more": {"Bob", "Carol", "Dan", "E", "F"},
	} {
		if got := textOfNames(names); got != want {
			t.Errorf("textOfNames(%q) = %q, want %q", names, got, want)
		}
	}
}

// inPortuguese makes the window speak Portuguese, whatever the system's
// language, until the test ends.
func inPortuguese(t *testing.T) {
	t.Helper()
	say := func(l Language) {
		stageLanguage = l
		if err := stageSettings().apply(fyne.CurrentApp()); err != nil {
			t.Fatal(err)
		}
	}
	say(LanguagePortuguese)
	t.Cleanup(func() { say(LanguageEnglish) })
}

func TestWhyOneCannotWriteIsToldInPortuguese(t *testing.T) {
	inPortuguese(t)
	r := chat.Room{State: chat.Failed}
	for reason, text := range closedTexts {
		r.Waiting.Reason = reason
		if got := closedText(&r); got == text || got == "" {
			t.Errorf("%q is told as %q", reason, got)
		}
	}
	r.Waiting = chat.Waiting{Reason: chat.WaitRemoved, Members: []string{"Ana"}}
	if got := closedText(&r); got != "Ana removeu você desta conversa. Para voltar, peça um novo convite a Ana." {
		t.Errorf("who removed one is told as %q", got)
	}
}

// The node's sentences are English and speak of commands: none reaches the window.
func TestErrorsAreToldByWhatTheyAre(t *testing.T) {
	inPortuguese(t)
	for _, code := range []chat.Code{
		chat.CodeInvalid, chat.CodeNotFound, chat.CodeAmbiguous, chat.CodeConflict, chat.CodeExpired, chat.CodeForbidden,
		chat.CodeUnreachable, chat.CodeDisk, chat.CodeBusy, chat.CodeLater, chat.CodeInternal,
	} {
		message, hint := wordsOf(chat.Errorf(code, "The room %q is broken.", "lobby").WithHint("`tertulia rooms` lists the rooms."))
		if message == "" || strings.Contains(message+hint, "room") || strings.Contains(message+hint, "tertulia rooms") {
			t.Errorf("%s is told as %q, %q", code, message, hint)
		}
	}
	if message, _ := wordsOf(chat.Errorf(chat.CodeDisk, "x")); message != "O disco está cheio ou não aceita gravações. Libere espaço." {
		t.Errorf("a full disk is told as %q", message)
	}
}
