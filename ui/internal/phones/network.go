package phones

import (
	"context"
	"net/url"
	"slices"

	"fyne.io/fyne/v2"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/text/markup"
	"tertulia/internal/view/present"
	"tertulia/internal/view/roomtext"
	"tertulia/ui/internal/kit"
)

// network is the collapsible section with the computer's other addresses, firewall advice and installer
// downloads.
type network struct {
	OnChoose func() // another network was chosen

	dialogs *Dialogs
	sheet   *kit.Sheet
	hosts   []string // host:port of each address
	chosen  string   // the selected host; may be temporarily missing from hosts
	folder  string   // the folder of installers being served

	fold                 *kit.Fold
	several              *fyne.Container
	choose               *kit.Remark // explains the choice of hosts
	host, offering       *kit.Button
	firewall, installers *kit.Remark
}

func newNetwork(d *Dialogs, installers bool) *network {
	n := &network{dialogs: d, choose: kit.NewRemark(), firewall: kit.NewRemark(), installers: kit.NewRemark()}
	n.host = kit.NewMenuButton(n.choices)
	n.offering = kit.NewButton("", nil, func() {
		if n.folder != "" {
			n.offer("")
			return
		}
		kit.AskFolder(d.Win, n.offer)
	})
	n.several = beside(n.choose.Text, n.host)
	body, title := kit.Column(0, n.several, n.firewall.Text), phrase.Network
	if installers {
		body.Add(beside(n.installers.Text, n.offering))
		title = phrase.PhonesMore
	}
	n.fold = kit.NewFold(kit.Tr(title), body)
	return n
}

// set shows the details of a. It returns the URL for the selected host, or else the one to offer, or "" if there
// is none.
func (n *network) set(a *chat.PhoneAddress) (link string) {
	at, isChosen := &url.URL{}, false
	n.hosts, n.folder = nil, a.Installers
	for _, other := range slices.Concat([]string{a.Anywhere, a.URL}, a.Others) {
		if u, err := url.Parse(other); err == nil && u.Host != "" {
			n.hosts = append(n.hosts, u.Host)
			isChosen = isChosen || u.Host == n.chosen
			if u.Host == n.chosen || !isChosen && other == roomtext.PhoneURL(a) {
				link, at = other, u
			}
		}
	}
	choose := phrase.PhonesOthers
	if a.Anywhere != "" {
		choose = phrase.AnywhereChoose
	}
	n.choose.Set(kit.Tr(choose), false)
	n.host.SetText(at.Host)
	kit.SetVisible(n.several, len(n.hosts) > 1)
	kit.SetVisible(n.fold.Root, link != "")
	firewall := ""
	if at.Port() != "" && link != a.Anywhere { // the port of a proxy or mailbox is not this computer's
		firewall = kit.Tr(phrase.PhonesFirewall, locale.Args{"Port": at.Port()})
	}
	n.firewall.Set(firewall, false)
	about, act := phrase.InstallersAbout, phrase.InstallersOffer
	if n.folder != "" {
		about, act = phrase.InstallersAt, phrase.InstallersEnd
	}
	folder := markup.VisibleLine(kit.ToHome(n.folder))
	address := at.Scheme + "://" + at.Host + "/"
	n.installers.Set(kit.Tr(about, locale.Args{"Folder": folder, "Address": address}), false)
	n.offering.SetText(kit.Tr(act))
	return link
}

func (n *network) choices() (items []*fyne.MenuItem) {
	for _, host := range n.hosts {
		items = append(items, fyne.NewMenuItem(host, func() {
			n.chosen = host
			n.OnChoose()
		}))
	}
	return items
}

// offer makes the phone page serve the installers in folder, or stops that if folder is "".
func (n *network) offer(folder string) {
	request := func(ctx context.Context) ([]string, error) { return n.dialogs.Node.OfferInstallers(ctx, folder) }
	present.Fetch(n.dialogs.Calls, request, func(names []string, err error) {
		n.sheet.Notice.Hide()
		n.sheet.Fail(err)
		if err == nil && folder != "" && len(names) == 0 {
			n.sheet.Notice.Info(kit.Tr(phrase.InstallersNone), "")
		}
		n.dialogs.MembersChanged()
	})
}
