// Package attach connects a client to nodes on other machines, using attach links. It stores the links, the
// user's key and unsent messages on disk. Both commands and the window use it.
package attach

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"net"
	"sync"
	"time"

	"tertulia/chat"
	"tertulia/client"
	"tertulia/client/journal"
	"tertulia/node/invite"
	"tertulia/p2p"
	"tertulia/p2p/wire"
)

// Remote is a client that uses nodes on other machines, by their attach links.
type Remote struct {
	*client.Client
	person
	dialer *p2p.Dialer
	nodes  []client.Remote
	unsent *journal.Journal // nil until KeepUnsent was called
}

// Open returns the client of the nodes that links name. It keeps its person's key and
// the messages that are not final in the directory data.
func Open(links, data string) (*Remote, error) {
	all, err := invite.ParseAttachLinks(links, time.Time{}) // the node checks expiry
	if err != nil {
		return nil, err
	}
	r := &Remote{person: person{dir: attachedDir(data)}}
	var addrs []string
	for _, link := range all {
		addrs = append(addrs, link.Node.Addrs...)
		r.nodes = append(r.nodes, func(ctx context.Context) (net.Conn, error) { return r.dial(ctx, link) })
		r.accounts = append(r.accounts, accountOf(link))
	}
	if err := r.load(); err != nil {
		return nil, err
	}
	r.dialer, err = p2p.NewDialer(addrs, slog.New(slog.DiscardHandler))
	if err != nil {
		return nil, err
	}
	r.Client = client.NewRemote(r.nodes, func() {
		r.dialer.Close()
		if r.unsent != nil {
			r.unsent.Close()
		}
	})
	return r, nil
}

// dial connects with the node of a link.
func (r *Remote) dial(ctx context.Context, link invite.Attach) (net.Conn, error) {
	for {
		conn, reply, err := r.dialer.Dial(ctx, link.Node.Device, link.Node.Addrs, wire.AttachRequest{
			Secret: link.Secret,
			Person: r.seed(),
		})
		switch {
		case errors.Is(err, p2p.ErrOlder):
			return nil, chat.Errorf(chat.CodeUnreachable,
				"The other computer runs an older version of Tertulia, which does not support attach links.").
				WithHint("Update Tertulia on that computer.")
		case errors.Is(err, p2p.ErrNewer):
			return nil, chat.Errorf(chat.CodeUnreachable, "The other computer runs a newer version of Tertulia.").
				WithHint("Update Tertulia on this computer.")
		case err != nil:
			return nil, &chat.Error{
				Code:    chat.CodeUnreachable,
				Message: "The node that this attach link points to is not responding.",
				Hint:    "Check that the node is running and online.",
				Err:     err,
			}
		case reply.Refused == wire.RefusedLink:
			return nil, chat.Errorf(chat.CodeForbidden, "This attach link has been revoked or has expired.").
				WithHint("Create a new link on the other computer with: tertulia attach-link")
		case reply.Refused != "":
			return nil, chat.Errorf(chat.CodeBusy, "The node cannot accept more clients right now.").
				WithHint("Try again in a moment.")
		}
		same, err := r.keep(accountOf(link), reply.Person)
		if same {
			return conn, nil
		}
		conn.Close()
		if err != nil {
			return nil, err
		}
	}
}

// KeepUnsent makes the client journal its messages until they are final. It needs the user's key, which the
// first node contacted assigns.
func (r *Remote) KeepUnsent() (err error) {
	id := r.id()
	r.unsent, err = journal.Open(r.dir, id)
	if err == nil {
		r.Keep(r.unsent, id)
	}
	return err
}

// withJournal enables the journal of unsent messages and returns the client. It closes r on error.
func (r *Remote) withJournal(ctx context.Context) (*client.Client, error) {
	var err error
	// There is no key yet if something else wrote the links file. Any call obtains one.
	if r.seed() == (personSeed{}) {
		_, err = r.Rooms(ctx)
	}
	if err == nil {
		err = r.KeepUnsent()
	}
	if err != nil {
		r.Close()
		return nil, err
	}
	return r.Client, nil
}

// check verifies the links by making an owner-only call on every node. At least one node must respond, and
// none may refuse.
func (r *Remote) check(ctx context.Context) error {
	errs := make([]error, len(r.nodes))
	var group sync.WaitGroup
	for i, node := range r.nodes {
		group.Go(func() {
			c := client.NewRemote([]client.Remote{node}, func() {})
			defer c.Close()
			_, errs[i] = c.Grants(ctx, chat.GrantClient)
		})
	}
	group.Wait()
	answers := false
	for _, err := range errs {
		switch {
		case err == nil:
			answers = true
		case errors.Is(err, client.ErrOver):
			return &chat.Error{
				Code:    chat.CodeExpired,
				Message: "An attach link was revoked or has expired.",
				Hint:    "Create a new link on the other computer.",
				Err:     err,
			}
		case chat.CodeOf(err) != chat.CodeUnreachable:
			return err
		}
	}
	if answers {
		return nil
	}
	return cmp.Or(errs...)
}
