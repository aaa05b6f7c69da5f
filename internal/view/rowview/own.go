package rowview

import (
	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// ownTexts maps the phrase of a system line to the phrase that its author reads.
var ownTexts = map[string]string{
	phrase.LeftRoom:           phrase.YouLeft,
	phrase.RenamedLine:        phrase.YouRenamed,
	phrase.PortraitLine:       phrase.YouChangedPortrait,
	phrase.RoomPictureLine:    phrase.YouSetRoomPicture,
	phrase.DescriptionLine:    phrase.YouSetDescription,
	phrase.DeviceLinked:       phrase.YouLinkedDevice,
	phrase.DeviceRemoved:      phrase.YouRemovedDevice,
	phrase.RemovedLine:        phrase.YouRemoved,
	phrase.Promoted:           phrase.YouPromoted,
	phrase.Demoted:            phrase.YouDemoted,
	phrase.RevokedLine:        phrase.YouRevoked,
	phrase.TitleSet:           phrase.YouSetTitle,
	phrase.OrderLed:           phrase.YouOrderLed,
	phrase.OrderShared:        phrase.YouOrderShared,
	phrase.AskOn:              phrase.YouAskOn,
	phrase.AskOff:             phrase.YouAskOff,
	phrase.ClassOn:            phrase.YouClassOn,
	phrase.ClassOff:           phrase.YouClassOff,
	phrase.SharedPhonesOn:     phrase.YouSharedPhonesOn,
	phrase.SharedPhonesOff:    phrase.YouSharedPhonesOff,
	phrase.SignedOutLine:      phrase.YouSignedOut,
	phrase.ClaimAdminLine:     phrase.YouConfirmedBrowser,
	phrase.MergedLine:         phrase.YouMerged,
	phrase.ClaimLine:          phrase.ClaimOwnLine,
	phrase.MailboxAddedLine:   phrase.YouAddedMailbox,
	phrase.MailboxRemovedLine: phrase.YouRemovedMailbox,
	phrase.SettlesOwnLine:     phrase.YouSettle,
	phrase.SettlesLine:        phrase.YouLetSettle,
	phrase.UnsettledOwnLine:   phrase.YouUnsettledOwn,
	phrase.UnsettledLine:      phrase.YouUnsettled,
}

// rowFor is like [RowOf], but says "you" only for the reader's own actions. reader is a person id, or "" if it is unknown.
func rowFor(lang locale.Language, m *chat.Message, reader string) Row {
	byReader := reader != "" && m.SenderID == reader
	if IsJoin(m) && !m.Mine && byReader {
		m = new(*m)
		m.Mine = true
	}
	r := RowOf(lang, m)
	switch {
	case reader == "" || m.SenderID == "" || m.SenderID == reader:
	case r.Kind == RowSystem && m.Mine: // a bot or another user of the reader's computer
		r.Text = Transcribed(lang, m).Text
	case m.Deleted() && m.DeletedBy.ID == reader:
		r.Note = lang.Tr(phrase.YouDeleted)
	}
	return r
}
