package web

import (
	"context"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/web/reader"
	"tertulia/internal/web/sealed"
)

// A new browser can claim to be a phone user who is already in the room. The new browser shows a number, which the
// person types into their old browser or tells an administrator. The node then sends the person's key to the new browser.

// claimNode is what claims need of a node.
type claimNode interface {
	chat.Claims

	PhoneCalled(ctx context.Context, room, name string) (chat.Person, bool)
	SimilarPhoneUser(ctx context.Context, room string, pass chat.Pass) (chat.Person, bool)
	IsMerged(ctx context.Context, room string, pass chat.Pass) bool
	Claim(ctx context.Context, room string, pass chat.Pass, waiting func(chat.ClaimStatus)) (chat.PhoneIdentity, error)
	ConfirmBrowser(ctx context.Context, number, read string) error
}

// serveClaim tells a browser what its claim is waiting for, and then sends it the person's key.
func (s *server) serveClaim(
	ctx context.Context,
	conn *sealed.Conn,
	room string,
	pass chat.Pass,
	lang locale.Language,
) error {
	who, err := s.node.Claim(ctx, room, pass, func(status chat.ClaimStatus) {
		_ = conn.Send(claimFrame(lang, status)) // a broken connection cancels ctx
	})
	if err != nil {
		return err
	}
	return conn.Send(frame{Continued: &continued{Seed: who.Seed, Name: who.Name, Read: who.Read, Proof: who.Proof}})
}

func claimFrame(lang locale.Language, status chat.ClaimStatus) frame {
	if status.Number != "" {
		return frame{ClaimNumber: status.Number[:4] + " " + status.Number[4:]}
	}
	text := phrase.ClaimAwaitsKey
	if len(status.Holders) == 0 {
		text = phrase.ClaimKeyLost
	}
	names := locale.Args{
		"Name":    markup.VisibleLine(status.Name),
		"Members": markup.VisibleLine(lang.Names(status.Holders)),
	}
	return frame{Waiting: lang.Tr(text, names), AwaitsKey: true}
}

// offerClaim converts the error of a refused sign-in. If a phone user holds the wanted name, the page may offer
// to continue as that person.
func (s *server) offerClaim(ctx context.Context, room, name string, lang locale.Language, err error) error {
	if room == "" || chat.CodeOf(err) != chat.CodeInvalid {
		return err
	}
	r := explain(s.Log, lang, err)
	if person, found := s.node.PhoneCalled(ctx, room, name); found {
		r.Holder = person.Name
	}
	return r
}

// similarNameError asks a new browser whether it belongs to the phone user called holder.
func similarNameError(lang locale.Language, holder string) error {
	text := lang.Tr(phrase.ClaimSimilar, locale.Args{"Name": markup.VisibleLine(holder)})
	return &refusal{Code: chat.CodeInvalid, Text: text, Holder: holder}
}

// confirmClaim passes the person's key to the browser that shows the typed number. read is the person's read mark.
func (v *pageSession) confirmClaim(typed, read string) error {
	if err := v.spend(0); err != nil {
		return err
	}
	return v.node.ConfirmBrowser(v.ctx, typed, reader.ShortMark(read))
}
