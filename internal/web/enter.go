package web

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"log/slog"
	"net"
	"net/netip"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/roomtext"
	"tertulia/internal/web/page"
	"tertulia/internal/web/sealed"
	"tertulia/node/invite"
)

// Limits on messages from a page.
const (
	maxCallBytes  = 8 * chat.MaxTextBytes // JSON escaping can expand one byte to six
	maxHelloBytes = 3 * chat.MaxTextBytes // before authentication; must fit an upload's caption
	helloWait     = 20 * time.Second
)

// linkCodePrefix begins a code that links a device. The owner's page may send such a code instead of a name.
const linkCodePrefix = "tertulia-device:"

// serveChannel serves a new channel, which carries either a page's session or one file transfer. If it fails,
// the error is sent to the page.
func (s *server) serveChannel(ctx context.Context, c *sealed.Conn) {
	var h hello
	soon, cancel := context.WithTimeout(ctx, cmp.Or(s.helloWait, helloWait))
	err := c.Receive(soon, maxHelloBytes, &h)
	cancel()
	if err != nil {
		return
	}
	if h.NoTrailers {
		c.OmitTrailers()
	}
	lang := locale.Match(h.Lang)
	if found, ok := s.sessions.Load(h.Ticket); ok {
		lang, err = found.(*pageSession).lang, found.(*pageSession).transfers.transfer(ctx, c, &h)
	} else if h.Ticket != "" {
		err = &refusal{Code: chat.CodeUnreachable, Text: lang.Tr(phrase.TryAgain)}
	} else {
		err = s.enter(ctx, c, &h, lang)
	}
	if err != nil && ctx.Err() == nil {
		_ = c.Send(frame{Ended: explain(s.Log, lang, err)}) // the channel is closing anyway
	}
}

// enter authenticates and admits the person, and then serves their page.
func (s *server) enter(ctx context.Context, c *sealed.Conn, h *hello, lang locale.Language) error {
	pass := chat.Pass{Secret: h.Secret, Local: s.isLocal(c)}
	d, err := s.node.Door(ctx, pass.Secret, pass.Local)
	if err != nil {
		return err
	}
	shown := door{
		Room:      markup.VisibleLine(d.Room),
		RoomID:    d.RoomID,
		Continues: strings.Fields(d.Continues),
		Host:      markup.VisibleLine(d.Host),
		Mine:      d.Mine,
		Name:      d.Name,
		Page:      page.Path(),
		Projector: d.Projector,
	}
	if d.Mine {
		shown.Words = page.DoorWords(lang)
	}
	if origin := forwardedBy(ctx); origin != "" {
		if !s.mayForward(ctx, origin, d) {
			return &refusal{Code: chat.CodeExpired, Text: lang.Tr(phrase.AnywhereRefused)}
		}
		shown.Page = "" // the mailbox serves its own version of the page
	} else if !d.Mine && !d.Projector {
		shown.Mailbox = s.mailboxOf(ctx, d.RoomID)
	}
	if err := c.Send(frame{Door: &shown}); err != nil {
		return err
	}
	if d.Projector {
		return s.project(ctx, c, pass, lang, zone.OfReader(h.Zone, h.Offset))
	}
	var e enter
	if err := c.Receive(ctx, maxHelloBytes, &e); err != nil {
		return err
	}
	if len(e.Seed) != len(pass.Seed) {
		return &refusal{Code: chat.CodeInvalid, Text: lang.Tr(phrase.WebUnknown)}
	}
	pass.Seed, pass.Name = [len(pass.Seed)]byte(e.Seed), e.Name
	copy(pass.Proof[:], e.Proof)
	may := s.quotas.of(sha256.Sum256(e.Seed))
	if !may.pages.tryAcquire() {
		return &refusal{Code: chat.CodeBusy, Text: lang.Tr(phrase.WebManyPages)}
	}
	defer may.pages.release()
	if err := may.messages.Wait(ctx); err != nil { // rate-limited, because each login can post a name to the room
		return err
	}
	if !d.Mine && (e.Claim || s.node.IsMerged(ctx, d.RoomID, pass)) {
		return s.serveClaim(ctx, c, d.RoomID, pass, lang)
	}
	if e.AskSimilar && !d.Mine {
		if person, found := s.node.SimilarPhoneUser(ctx, d.RoomID, pass); found {
			return similarNameError(lang, person.Name)
		}
	}
	linking := d.Mine && strings.HasPrefix(e.Name, linkCodePrefix)
	if linking {
		code, err := invite.ParseDevice(e.Name)
		if err != nil {
			return s.refuseLink(lang, err)
		}
		pass.Name = code.Username
	}
	in, err := s.node.Visit(ctx, pass, func(w chat.Waiting) {
		f := frame{Waiting: roomtext.ClosedText(lang, &chat.Room{Waiting: w})}
		f.Declined = w.Reason == chat.WaitDeclined
		if f.Declined {
			f.Waiting = lang.Tr(phrase.WebDeclined)
		}
		_ = c.Send(f) // a broken connection cancels ctx
	})
	if err != nil {
		return s.offerClaim(ctx, d.RoomID, e.Name, lang, err)
	}
	if linking { // only after Visit, which has checked that this browser may act as the owner
		if err := s.linkDevice(ctx, &e); err != nil {
			return s.refuseLink(lang, err)
		}
	} else if d.Mine && d.Name != "" && e.Name != "" { // Visit sets the owner's name only if there is none
		if err := s.node.SetUsername(ctx, e.Name); err != nil {
			return err
		}
		in.Person.Name = e.Name
	}
	user := &pageUser{Visit: in, conn: c, quota: may, lang: lang, zone: zone.OfReader(h.Zone, h.Offset), log: s.Log}
	return s.newPageSession(user, &e).serve(&s.sessions, h)
}

// linkDevice links this device by the code that the owner has entered instead of a name.
func (s *server) linkDevice(ctx context.Context, e *enter) error {
	if e.Internet {
		if err := s.node.SetInternet(ctx, true); err != nil {
			return err
		}
	}
	return s.node.LinkDevice(ctx, e.Name)
}

// refuseLink explains why this device was not linked. The code is always "invalid", for which the page asks again.
func (s *server) refuseLink(lang locale.Language, err error) error {
	r := explain(s.Log, lang, err)
	r.Code = chat.CodeInvalid
	return r
}

func (s *server) isLocal(c *sealed.Conn) bool {
	host, _, _ := net.SplitHostPort(c.Request.RemoteAddr)
	from, err := netip.ParseAddr(host)
	return err == nil && from.IsLoopback() && !s.Proxied
}

// explain converts err to a localized error for the page.
func explain(log *slog.Logger, lang locale.Language, err error) *refusal {
	if r, ok := errors.AsType[*refusal](err); ok {
		return r
	}
	r := &refusal{Code: chat.CodeOf(err), SignedOut: errors.Is(err, chat.ErrSignedOut)}
	r.Text, r.Hint = lang.Explain(err)
	_, r.Missing = errors.AsType[missingTargetError](err)
	if r.Code == chat.CodeInternal {
		log.Debug("page not served", "err", err)
	}
	return r
}
