package page

import (
	"encoding/json"
	"html"
	"maps"
	"regexp"
	"strings"

	"tertulia/chat"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/view/cardview"
)

var blank = regexp.MustCompile(`\{\{\.(\w+)\}\}`)

// list holds the fields of a [cardview.List] that the page uses.
type list struct {
	Type    chat.CardType `json:"type"`
	Name    string        `json:"name"`
	Icon    string        `json:"icon"`
	Unnamed string        `json:"unnamed,omitempty"`
}

// withWords inserts the labels and card list types of the given languages into the HTML. A placeholder such as
// {{.Name}} becomes {Name}.
func withWords(page []byte, languages ...locale.Language) []byte {
	all := map[locale.Language]map[string]string{}
	lists := map[locale.Language][]list{}
	var noScript []string
	for _, lang := range languages {
		all[lang] = map[string]string{}
		for name, text := range words {
			blanks := locale.Args{}
			for _, found := range blank.FindAllStringSubmatch(text, -1) {
				blanks[found[1]] = "{" + found[1] + "}"
			}
			all[lang][name] = lang.Tr(text, blanks)
		}
		for _, l := range cardview.Lists() {
			lists[lang] = append(lists[lang], list{l.Type, lang.Tr(l.Name), l.Outline, lang.Tr(l.Unnamed)})
		}
		noScript = append(noScript, html.EscapeString(lang.Tr(phrase.PageScript)))
	}
	data, _ := json.Marshal(all) // strings always encode, and "<" is escaped
	listed, _ := json.Marshal(lists)
	replacer := strings.NewReplacer(
		"WORDS", string(data),
		"LISTS", string(listed),
		"NOSCRIPT", strings.Join(noScript, " "),
	)
	return []byte(replacer.Replace(string(page)))
}

// words maps the keys of the function t in src/words.ts to phrases.
var words = joined(
	commonWords, ownWords, barWords, cardWords, chairWords,
	claimWords, limitWords, notifyWords, previewWords, voiceWords,
)

func joined(parts ...map[string]string) map[string]string {
	all := map[string]string{}
	for _, part := range parts {
		maps.Copy(all, part)
	}
	return all
}

// commonWords are the labels that belong to no topic with a file of its own.
var commonWords = map[string]string{
	"About":             phrase.About,
	"Accept":            phrase.Accept,
	"AnywhereAbout":     phrase.AnywhereAbout,
	"AnywhereMove":      phrase.AnywhereMove,
	"AnywhereNobody":    phrase.AnywhereNobody,
	"AnywhereOffline":   phrase.AnywhereOffline,
	"AppName":           phrase.AppName,
	"Back":              phrase.Back,
	"BadPicture":        phrase.BadPicture,
	"Cancel":            phrase.Cancel,
	"CancelReply":       phrase.CancelReply,
	"Caption":           phrase.Caption,
	"Close":             phrase.Close,
	"Continue":          phrase.Continue,
	"Copied":            phrase.Copied,
	"Copy":              phrase.Copy,
	"CopyLink":          phrase.CopyLink,
	"Delete":            phrase.Delete,
	"DeleteCard":        phrase.CardStaysInMinutes,
	"DeleteAbout":       phrase.DeleteAbout,
	"DeleteForAll":      phrase.DeleteForAll,
	"DeleteTitle":       phrase.DeleteTitle,
	"Edit":              phrase.Edit,
	"EmojiHint":         phrase.EmojiHint,
	"FileCancel":        phrase.FileCancel,
	"FileFetch":         phrase.FileFetch,
	"FilesTooMany":      phrase.FilesTooMany,
	"FirstRoom":         phrase.FirstRoom,
	"Forward":           phrase.Forward,
	"InfoSent":          phrase.InfoSent,
	"Invite":            phrase.Invite,
	"InviteLink":        phrase.InviteLink,
	"InviteTo":          phrase.InviteTo,
	"JoinLocal":         phrase.JoinLocal,
	"JoinPublic":        phrase.JoinPublic,
	"Join":              phrase.Join,
	"JoinRoom":          phrase.JoinRoom,
	"KeyMention":        phrase.KeyMention,
	"LeaveSure":         phrase.LeaveSure,
	"LetIn":             phrase.LetIn,
	"Members":           phrase.Members,
	"Message":           phrase.Message,
	"More":              phrase.More,
	"NameHint":          phrase.NameHint,
	"NameNeeded":        phrase.NameNeeded,
	"NewLine":           phrase.NewLine,
	"NewMessages":       phrase.NewMessages,
	"NewRoom":           phrase.NewRoom,
	"NoMessages":        phrase.NoMessages,
	"OnlyUnread":        phrase.OnlyUnread,
	"NothingUnread":     phrase.NothingUnread,
	"NoRoomsYet":        phrase.NoRoomsYet,
	"NodeSeeking":       phrase.NodeSeeking,
	"Nothing":           phrase.Nothing,
	"PageCamera":        phrase.PageCamera,
	"PageChoose":        phrase.PageChoose,
	"PageCopyFailed":    phrase.PageCopyFailed,
	"PageDamaged":       phrase.PageDamaged,
	"PageDelivered":     phrase.PageDelivered,
	"PageFileGone":      phrase.PageFileGone,
	"PageFileLarge":     phrase.PageFileLarge,
	"PageFileLimit":     phrase.PageFileLimit,
	"PageForget":        phrase.PageForget,
	"PageForgetSure":    phrase.PageForgetSure,
	"PageFull":          phrase.PageFull,
	"PageHost":          phrase.PageHost,
	"PageInstall":       phrase.PageInstall,
	"PageInstallAbout":  phrase.PageInstallAbout,
	"PageInviteNeeds":   phrase.PageInviteNeeds,
	"PageKeepDownload":  phrase.PageKeepDownload,
	"PageLater":         phrase.PageLater,
	"PageMaybeSent":     phrase.PageMaybeSent,
	"PageMenu":          phrase.PageMenu,
	"PageMessages":      phrase.PageMessages,
	"PageMoreEmoji":     phrase.PageMoreEmoji,
	"PageNoAnswer":      phrase.PageNoAnswer,
	"PageNotRunning":    phrase.PageNotRunning,
	"PageOffline":       phrase.PageOffline,
	"PageOfflineCard":   phrase.PageOfflineCard,
	"PageOnlyHere":      phrase.PageOnlyHere,
	"PageOutboxFull":    phrase.PageOutboxFull,
	"PagePhones":        phrase.PagePhones,
	"PagePhonesAddress": phrase.PagePhonesAddress,
	"PageMention":       phrase.PageMention,
	"PageSpoiler":       phrase.PageSpoiler,
	"PageOpenLink":      phrase.PageOpenLink,
	"PageMoreHits":      phrase.PageMoreHits,
	"Open":              phrase.Open,
	"ArchivedRooms":     phrase.ArchivedRooms,
	"PageQR":            phrase.PageQR,
	"PageRead":          phrase.PageRead,
	"PageRename":        phrase.PageRename,
	"PageScan":          phrase.PageScan,
	"PageBehind":        phrase.PageBehind,
	"PageUnaware":       phrase.PageUnaware,
	"PageThrough":       phrase.PageThrough,
	"PageUnsend":        phrase.PageUnsend,
	"PageWaits":         phrase.PageWaits,
	"WaitingReaction":   phrase.WaitingReaction,
	"WaitingUnreaction": phrase.WaitingUnreaction,
	"WaitingEdit":       phrase.WaitingEdit,
	"WaitingDeletion":   phrase.WaitingDeletion,
	"WaitingPin":        phrase.WaitingPin,
	"WaitingUnpin":      phrase.WaitingUnpin,
	"PageWrongKey":      phrase.PageWrongKey,
	"PageYouAre":        phrase.PageYouAre,
	"PhonesCopy":        phrase.PhonesCopy,
	"PhonesEnded":       phrase.PhonesEnded,
	"PhonesNew":         phrase.PhonesNew,
	"PhonesPrint":       phrase.PhonesPrint,
	"PhonesStop":        phrase.PhonesStop,
	"PhonesStopSure":    phrase.PhonesStopSure,
	"PhonesStopTitle":   phrase.PhonesStopTitle,
	"PictureLoading":    phrase.PictureLoading,
	"PictureShow":       phrase.PictureShow,
	"Pin":               phrase.Pin,
	"PinnedOf":          phrase.PinnedOf,
	"PinnedOne":         phrase.PinnedOne,
	"React":             phrase.React,
	"Refuse":            phrase.Refuse,
	"Remove":            phrase.Remove,
	"Reply":             phrase.Reply,
	"ReplyTo":           phrase.ReplyTo,
	"Reveal":            phrase.Reveal,
	"RoomName":          phrase.RoomName,
	"Rooms":             phrase.Rooms,
	"Save":              phrase.Save,
	"Search":            phrase.Search,
	"SearchHint":        phrase.SearchHint,
	"Send":              phrase.Send,
	"SendFile":          phrase.SendFile,
	"SendFiles":         phrase.SendFiles,
	"Settings":          phrase.Settings,
	"SharedFiles":       phrase.SharedFiles,
	"SharedPictures":    phrase.SharedPictures,
	"Start":             phrase.Start,
	"SwitchHint":        phrase.SwitchHint,
	"TakesLong":         phrase.TakesLong,
	"EditOriginalGone":  phrase.EditOriginalGone,
	"TooLong":           phrase.TooLong,
	"TooLongHint":       phrase.TooLongHint,
	"Unpin":             phrase.Unpin,
	"Welcome":           phrase.Welcome,
	"Write":             phrase.Write,
	"You":               phrase.You,
	"YourName":          phrase.YourName,

	"AskUpvote":         phrase.AskUpvote,
	"CardDecision":      phrase.CardDecision,
	"CardMinutes":       phrase.CardMinutes,
	"CardPoll":          phrase.CardPoll,
	"CardQuiz":          phrase.CardQuiz,
	"MajorityAbsolute":  phrase.MajorityAbsolute,
	"MajoritySimple":    phrase.MajoritySimple,
	"MajorityTwoThirds": phrase.MajorityTwoThirds,
	"MajorityUnanimous": phrase.MajorityUnanimous,
	"MeetCloses":        phrase.MeetCloses,
	"MeetEverybody":     phrase.MeetEverybody,
	"MeetEvidence":      phrase.MeetEvidence,
	"MeetHideCounts":    phrase.MeetHideCounts,
	"MeetHideNames":     phrase.MeetHideNames,
	"MeetMajority":      phrase.MeetMajority,
	"MeetProposal":      phrase.MeetProposal,
	"MeetQuestion":      phrase.MeetQuestion,
	"MeetQuizAbout":     phrase.MeetQuizAbout,
	"MeetQuorum":        phrase.MeetQuorum,
	"MeetQuorumHint":    phrase.MeetQuorumHint,
	"MeetSeveral":       phrase.MeetSeveral,
	"BallotShow":        phrase.BallotShow,
	"MeetShowAll":       phrase.MeetShowAll,
	"MeetSignFinal":     phrase.MeetSignFinal,
	"MeetTitle":         phrase.MeetTitle,
	"MeetToday":         phrase.MeetToday,
	"MeetVoters":        phrase.MeetVoters,
	"MeetVotersWhy":     phrase.MeetVotersWhy,
	"Meeting":           phrase.Meeting,
	"AnyTimes":          phrase.AnyTimes,
	"PageKey":           phrase.PageKey,
	"PageOption":        phrase.PageOption,
	"PollNotSecret":     phrase.PollNotSecret,
	"PollRight":         phrase.PollRight,
	"PollYouVoted":      phrase.PollYouVoted,
	"ProjectorCamera":   phrase.ProjectorCamera,
	"ProjectorLost":     phrase.ProjectorLost,
	"ProjectorJoin":     phrase.ProjectorJoin,
}
