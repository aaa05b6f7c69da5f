package ui

import (
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
)

// The English text is both what is shown and the key under which
// translations/LANGUAGE.json holds another language. Plural forms are in the
// file of every language, English included.
const (
	textAppName = "Tertulia"

	textWelcome      = "Welcome to Tertulia"
	textWelcomeAbout = "Group chat without a server or an account. What you say stays on your own computers."
	textYourName     = "Your name"
	textNameHint     = "How others see you"
	textContinue     = "Continue"
	textGreeting     = "Hello, {{.Name}}"
	textFirstRoom    = "Start a conversation, or join one with an invite."

	textDevices          = "Devices"
	textDevicesShow      = "Your devices…"
	textDevicesAbout     = "Each of your devices has your conversations and writes as you."
	textDeviceThis       = "This device"
	textDeviceSince      = "linked: {{.When}}"
	textDeviceLink       = "Link a new device"
	textDeviceHow        = "Open Tertulia on the new device, choose “I already use Tertulia”, and paste this code."
	textDeviceSecret     = "Give it to nobody else: it lets a device read and write as you. It is good once, for ten minutes."
	textDeviceCopy       = "Copy link code"
	textDeviceHave       = "I already use Tertulia"
	textDeviceWhere      = "On your other device, open Settings, then “Your devices…” and “Link a new device”. Leave it running until your conversations are here."
	textDeviceCode       = "Link code"
	textDeviceCodeHint   = "tertulia-device:…"
	textDeviceCodeGood   = "This becomes a device of {{.Name}}. Use only a code that you made yourself."
	textDeviceCodeWrong  = "Copy the whole code, from “tertulia-device:” on."
	textDeviceCodeOver   = "This code was used already, or is too old. Make a new one on your other device."
	textDeviceSeeking    = "Looking for your other device…"
	textDeviceSilent     = "Your other device does not answer. Leave Tertulia running there, and put both on the same network."
	textDeviceJoin       = "Link this device"
	textDeviceRemove     = "Remove the device “{{.Name}}”?"
	textDeviceRemoveSure = "It can no longer write in your conversations or read new messages. It keeps what it has already. The open invites to these conversations end."
	textDeviceGone       = "You removed this device on another one of yours. It gets no new messages."
	textDeviceLinked     = "{{.Name}} linked another device"
	textDeviceAdmin      = "{{.Name}} is an admin on a new device, too"
	textDeviceRemoved    = "{{.Name}} removed one of their devices"

	textNewRoom      = "New conversation"
	textRoomName     = "Conversation name"
	textRoomNameHint = "Friday evening"
	textStart        = "Create"
	textJoinRoom     = "Join with an invite"
	textJoin         = "Join"
	textInvite       = "Invite"
	textInviteHint   = "tertulia:…"
	textInviteAbout  = "Anyone with this link can join."
	textInviteAsk    = "Anyone with this link can ask to join. An admin then lets them in."
	textCopy         = "Copy"
	textCopyLink     = "Copy link"
	textCopied       = "Copied"
	textClose        = "Close"
	textCancel       = "Cancel"
	textAdvanced     = "Advanced"
	textOrderLabel   = "Order of messages"
	textOrderLamport = "No leader"
	textOrderLeader  = "Elected leader"
	textLamportAbout = "The order of messages is settled without a leader. This suits most conversations."
	textLeaderAbout  = "An elected leader settles the order of messages. This suits large conversations."
	textAbout        = "Conversation info"
	textLeave        = "Leave conversation"
	textLeaveSure    = "You will get no more messages from “{{.Room}}”, and it disappears from your list."
	textLeaveConfirm = "Leave"
	textMembers      = "Members"
	textNoMember     = "not in this conversation"
	textAdmin        = "admin"
	textThisComputer = "this computer"

	textInviteTo         = "Invite to “{{.Room}}”"
	textInviteEnds       = "Time limit"
	textInviteUses       = "How many can join"
	textInviteLink       = "Invite link"
	textInvites          = "Open invites"
	textRevoke           = "Revoke"
	textInviteJoined     = "Joined: {{.Count}}"
	textHour             = "1 hour"
	textOneDay           = "1 day"
	textWeek             = "1 week"
	textAlways           = "Never expires"
	textAnyTimes         = "No limit"
	textNoPicture        = "This link is too long for a QR code."
	textInviteGood       = "An invite to “{{.Room}}”"
	textExpires          = "Expires: {{.When}}"
	textInviteOver       = "This invite to “{{.Room}}” has expired. Ask for a new one."
	textInviteWrong      = "This is not a whole invite. Copy all of it, from “tertulia:” on."
	textNearby           = "On your network"
	textNoneNearby       = "Conversations that others offer on your network appear here."
	textOfferedBy        = "Offered by {{.Name}}"
	textOffer            = "Visible on this network"
	textOfferAbout       = "People on the same network can join without an invite."
	textTellRead         = "Read receipts"
	textNotify           = "Notifications"
	textAllMessages      = "All messages"
	textMentions         = "Mentions only"
	textNone             = "None"
	textMute             = "Mute"
	textUnmute           = "Unmute"
	textRename           = "Rename"
	textSave             = "Save"
	textSwitch           = "Change"
	textSwitchAbout      = "No message is lost. The newest ones may still change places. It takes effect once most members are online."
	textRecoverNeeds     = "New messages can still change places until {{.Names}} can be reached again."
	textRecover          = "Go on without them"
	textRecoverAbout     = "Do this only if the computers of {{.Names}} are lost for good. If they return after all, no message is lost, but some may change places there."
	textPresent          = "online"
	textAway             = "away"
	textRemove           = "Remove"
	textRemoveMember     = "Remove from conversation"
	textPromote          = "Make admin"
	textPromoteAbout     = "{{.Name}} can then invite people and let them in, remove members, rename the conversation and make others admins. You can take that back at any time."
	textDemote           = "Take back admin rights"
	textDemoteTitle      = "Take back {{.Name}}’s admin rights?"
	textDemoteSure       = "{{.Name}} stays a member, and you can make {{.Name}} an admin again."
	textDemoteInvites    = "Open invites that {{.Name}} made end."
	textRemoveTitle      = "Remove {{.Name}}?"
	textRemoveSure       = "{{.Name}} will no longer get messages from “{{.Room}}” or write there. All open invites end, too."
	textFingerprint      = "Fingerprint"
	textFingerprintAbout = "To be sure that this is {{.Name}}, compare it in person or by phone."
	textCodeAbout        = "Compare these digits with {{.Name}}, by phone or side by side. Do not ask for them in a message: anybody could answer. A click on your name shows them there, too, and a camera can read the square."
	textMatch            = "They match"
	textVerified         = "You have compared this code with {{.Name}}, and it matched."
	textNamesake         = "This is not the {{.Name}} whom you know, or {{.Name}} has a new computer. Click here to compare the code."
	textNamesakeVerified = "Careful: this is not the {{.Name}} whose code you compared, or {{.Name}} has a new computer. Click here to compare again."
	textNamesakeShort    = "perhaps not the one you know"
	textNamesakeOwn      = "Somebody wrote under your name, {{.Name}}. If it was not you at another computer, click here to see who it was."
	textNamesakeOwnShort = "has your name"
	textAlsoAs           = "also wrote as {{.Names}}"
	textAtComputer       = "{{.Name}} writes at the computer of {{.Owner}}."
	textVerifiedTip      = "Verified: you have compared the code"
	textUnverify         = "Remove the mark"
	textCopyFingerprint  = "Copy fingerprint"
	textLeaveLast        = "You are the only member of “{{.Room}}”. Nobody can let you in again, and its messages are lost."
	textLeaveRuler       = "After that, nobody can rename it or remove members."
	textAlone            = "Nobody else is here yet. Invite somebody."
	textTypingOne        = "{{.Name}} is typing…"
	textTypingTwo        = "{{.Name}} and {{.Other}} are typing…"

	textRooms        = "Conversations"
	textNoRoomsYet   = "No conversations yet"
	textNoMessages   = "No messages yet"
	textWrite        = "Write a message…"
	textNewMessages  = "Newest messages"
	textNewLine      = "Unread messages"
	textSearch       = "Search"
	textSearchHint   = "Search in this conversation"
	textSwitchHint   = "Search conversations and messages"
	textNothing      = "No results"
	textHitsLoading  = "Messages are still being loaded. More may be found when they are here."
	textHitsNewest   = "These are the newest results. Type more words to find older ones."
	textReply        = "Reply"
	textReplyTo      = "Reply to {{.Name}}"
	textReact        = "React"
	textSendFile     = "Send a file"
	textFileUnread   = "This file cannot be read."
	textFileTooLarge = "This file is too large: up to 1 GB fits."
	textFileSaved    = "The file is saved"
	textFileCareful  = "Open it only if you trust whoever sent it."
	textEdit         = "Edit"
	textEditing      = "Edit your message. Others can still look up what it said before."
	textEdited       = "edited"
	textEarlier      = "Before it was edited"
	textDeleted      = "This message was deleted."
	textDeletedBy    = "{{.Name}} deleted this message."
	textYou          = "You"
	textBot          = "bot"
	textDraft        = "Draft:"

	textPin          = "Pin"
	textUnpin        = "Unpin"
	textPinned       = "pinned"
	textPinnedOne    = "Pinned message"
	textPinnedOf     = "Pinned message {{.Some}} of {{.All}}"
	textUnpinTitle   = "Unpin this message for everybody?"
	textPinsFull     = "{{.Count}} messages are pinned already. Unpin one first."
	textKeyPins      = "Go to the next pinned message"
	textForward      = "Forward"
	textForwardTo    = "Forward to…"
	textForwarded    = "Forwarded from {{.Name}}"
	textForwardLater = "{{.Name}} is not on this computer yet. Forward it once it is downloaded."
	textSelect       = "Select"
	textSelected     = "Selected: {{.Count}}"
	textSelectFull   = "At most {{.Count}} messages can be selected."
	textKeySelect    = "Select messages; then ↑ and ↓ move, Space selects, Enter forwards, Delete deletes"
	textDeleteTitle  = "Delete this message?"
	textDeleteMany   = "Delete {{.Count}} messages?"
	textDeleteForAll = "Delete for everybody"
	textDeleteForMe  = "This deletes only for you, on this computer. Nothing changes for the others."
	textDeleteAbout  = "The text is erased on the computers of all members, but not copies that somebody saved or forwarded. A line says that something was deleted."
	textDeleteFiles  = "Files are erased, too."

	textSendFiles      = "Send {{.Count}} files"
	textFileAdd        = "Add…"
	textCaption        = "Caption"
	textKeepMetadata   = "Keep place and camera data"
	textFilesTooMany   = "Up to {{.Max}} files can be sent at once."
	textFileIsFolder   = "A folder cannot be sent. Send the files in it."
	textPasteFailed    = "The clipboard cannot be read."
	textFileFetch      = "Download"
	textFileCancel     = "Cancel the download"
	textFileAgain      = "Download again"
	textFileSave       = "Save to Downloads"
	textFileAwaited    = "waiting for a member"
	textFileDiskFull   = "Disk full. Free some space."
	textFileDisk       = "Disk error. Try again."
	textFileInvalid    = "Damaged. Ask for it again."
	textBadPicture     = "This picture cannot be shown."
	textPictureShow    = "Show picture"
	textPictureCopy    = "Copy picture"
	textPictureCopied  = "The picture is copied."
	textPictureLoading = "Loading the picture…"
	textPortrait       = "Your picture"
	textPortraitHint   = "Choose a JPEG, PNG or GIF of up to 20 MB."

	textByPerson        = "Person"
	textByDate          = "Date"
	textByContent       = "Content"
	textAnybody         = "Anybody"
	textAnyDay          = "Any day"
	textOnDay           = "On a day"
	textSinceDay        = "Since a day"
	textUntilDay        = "Until a day"
	textAnything        = "Anything"
	textHasFile         = "Has a file"
	textHasPicture      = "Has a picture"
	textHasLink         = "Has a link"
	textKeyMention      = "Mention somebody"
	textEmoji           = "Emoji"
	textEmojiHint       = "Search emoji"
	textEmojiLast       = "Last used"
	textEmojiFaces      = "Smileys and emotion"
	textEmojiPeople     = "People and body"
	textEmojiNature     = "Animals and nature"
	textEmojiFood       = "Food and drink"
	textEmojiTravel     = "Travel and places"
	textEmojiActivities = "Activities"
	textEmojiObjects    = "Objects"
	textEmojiSymbols    = "Symbols"
	textEmojiFlags      = "Flags"

	textOnline            = "{{.Count}} online"
	textFetching          = "Loading messages: {{.Have}} of {{.Want}}"
	textJoining           = "Joining…"
	textKnocking          = "Waiting to be let in"
	textJoinFailed        = "Could not join"
	textRemoved           = "You were removed"
	textArchive           = "Archive"
	textRemoveRoom        = "Remove from list"
	textRemoveRoomSure    = "“{{.Room}}” disappears from your list. Its messages stay on this computer, and are there again if you come back."
	textDeleteArchive     = "Delete archive"
	textDeleteArchiveSure = "“{{.Room}}” is deleted from this computer. Nobody else loses anything, and you can import its file again."
	textDelete            = "Delete"
	textConnecting        = "Starting…"
	textDiskTrouble       = "The disk is full or cannot be written to. Free some space."

	textTipRead      = "read by {{.Names}}"
	textNotHere      = "This message is not here."
	textInfo         = "Message info"
	textInfoStays    = "It stays in this place for everybody."
	textInfoMoves    = "It may still change its place."
	textInfoLate     = "It arrived late and stands below newer messages."
	textInfoRead     = "Read by"
	textInfoHolders  = "Delivered to"
	textInfoMissing  = "Not yet to"
	textInfoAuthor   = "From"
	textInfoSent     = "Sent"
	textInfoArrived  = "Received here"
	textInfoParents  = "Written after"
	textInfoPosition = "Position"
	textInfoEpoch    = "Epoch"
	textLeader       = "Leader"
	textInfoTerm     = "Term"
	textInfoClock    = "Logical clock"
	textInfoSeq      = "Sequence number"
	textInfoPerson   = "Person’s key"
	textInfoDevice   = "Computer"
	textInfoSigned   = "Signature checked"
	textInfoHash     = "Hash of the order"
	textYes          = "yes"
	textNo           = "no"

	textWaitNobody    = "Your messages will be delivered when somebody is online."
	textWaitDiffers   = "Something is wrong: not everybody sees these messages in the same order. The command “tertulia verify” shows the difference."
	textWouldJoin     = "{{.Name}} would like to join."
	textWouldJoinBy   = "{{.Name}} would like to join, invited by {{.By}}."
	textLetIn         = "Let in"
	textRemovedBefore = "{{.By}} removed this person before."
	textNextOne       = "Next"
	textRefusedBy     = "{{.By}} did not let {{.Name}} in."
	textRefusedAbout  = "If you let somebody in after all, they join automatically."
	textApproveOff    = "Waiting to be let in: {{.Names}}. Without approval, everybody who waits comes in at once."
	textLetInBy       = "Let in by {{.Name}}"
	textRefuse        = "Refuse"
	textApprove       = "Approve new members"
	textCancelRequest = "Cancel request"
	textApproveAbout  = "Whoever has an invite then waits until an admin lets them in."
	textClass         = "Only admins invite people"
	textClassAbout    = "For classes and large groups. The order of messages then depends on admins’ computers alone: keep one of them on. From three admins on, one may fail."
	textInviters      = "Only admins invite people here: {{.Names}}"
	textLargeRoom     = "“{{.Room}}” has many members, and each of them can invite others."
	textLargeRoomHint = "You can let only admins do that: under Conversation info."
	textLoneAdmin     = "Only you can remove members of “{{.Room}}” or rename it."
	textLoneAdminHint = "Make somebody else admin, too, in case this computer is lost: click on a name in Conversation info."
	textForked        = "Somebody may be pretending to be {{.Names}}. Check with them in person."
	textWaitRemoved   = "You were removed from this conversation. To come back, ask an admin for a new invite."
	textWaitRemovedBy = "{{.Names}} removed you from this conversation. To come back, ask {{.Names}} for a new invite."
	textWaitCreator   = "An admin has to let you in again: {{.Names}}. You can write here as soon as one is online."
	textWaitApproval  = "An admin has to let you in. You can write here as soon as somebody does."
	textWaitAdmins    = "An admin has to let you in: {{.Names}}. You can write here as soon as somebody does."
	textWaitNoAdmin   = "An admin has to let you in, and none is online now: {{.Names}}. You can write here as soon as somebody does."
	textWaitDeclined  = "An admin did not let you in. If they change their mind, you join automatically. To ask again, you need a new invite."
	textWaitMoment    = "You can write here in a moment."
	textWaitInviters  = "Nobody from this conversation is online. You join as soon as somebody is."
	textWaitInvite    = "Those online do not know this invite yet. You join as soon as they do."
	textWaitExpired   = "This invite has expired. Ask for a new one."
	textWaitRevoked   = "This invite was revoked. Ask for a new one."
	textWaitUsedUp    = "This invite has been used up. Ask for a new one."
	textWaitNoInvite  = "This invite does not work. Ask for a new one."
	textWaitTooOften  = "You left this conversation too often to come back."
	textWaitFull      = "This conversation is full."
	textWaitNewer     = "Update Tertulia to join this conversation."
	textWaitOlder     = "The others have an older Tertulia. They need to update it."
	textWaitArchive   = "This is an archive. You can read it, and nobody can write here."
	textWaitDisk      = "The disk is full. Free some space, then join again."
	textNobody        = "Nobody else is online."
	textLastName      = "{{.Names}} and {{.Last}}"
	textEitherName    = "{{.Names}} or {{.Last}}"
	textMoreNames     = "{{.Names}} and {{.Count}} more"

	textSomeOfAll = "{{.Some}} of {{.All}}"

	textNetwork        = "Network"
	textNobodyElse     = "You are the only one here."
	textInviteSomebody = "Invite somebody to talk."
	textBothConnected  = "You are both online."
	textAllConnected   = "All {{.All}} of you are online."
	textSomeConnected  = "{{.Some}} of {{.All}} are online."
	textReachAll       = "What you write arrives at once."
	textReachSome      = "What you write arrives at once; the others get it when they are back."
	textReachNobody    = "The others get what you write when they are back."
	textElecting       = "A new leader is being elected; until then the newest messages may change places."
	textSameOn         = "same on {{.Some}} of {{.All}}"
	textDiffersFrom    = "The order differs from position {{.Index}} on."
	textDiffersAt      = "The order differs at position {{.Index}}, or before it already."
	textDiffersOn      = "It is another one at {{.Names}}."
	textReport         = "Please report it, and keep the data folder of these computers."
	textNothingHeld    = "Nothing: every message is final."
	textDirect         = "direct"
	textOnNetwork      = "direct, local network"
	textOnInternet     = "direct, internet"
	textRelayed        = "through a relay"
	textThrough        = "through {{.Name}}"
	textApart          = "kept apart by routers"
	textApartFrom      = "Routers keep this computer apart from {{.Names}}. Messages still arrive, through other members. To connect the two, open this computer's port in your router, or use a relay."
	textSilent         = "does not answer"
	textNeverMet       = "not met yet"
	textListSame       = "same"
	textListBehind     = "behind"
	textListAhead      = "ahead"
	textListApart      = "differs"
	textNobodyLeads    = "None: the order is settled without one"
	textLeads          = "{{.Leader}} leads, term {{.Term}}"
	textNoLeaderNow    = "No leader for now, term {{.Term}}"
	textCoordinates    = "{{.Leader}} coordinates, term {{.Term}}"
	textNoCoordinator  = "Nobody coordinates for now, term {{.Term}}"
	textTurnEpoch      = "Epoch {{.Epoch}}: {{.Order}}"
	textEveryOrder     = "Same order everywhere"
	textFinalList      = "Final list"
	textFinalUpTo      = "up to position {{.Index}}, hash {{.Hash}}"
	textHeldBack       = "Held back"
	textSince          = "Elections and epochs"
	textNoTurns        = "None since Tertulia was started here"
	textMember         = "Member"
	textConnection     = "Connection"
	textClock          = "Clock"
	textFinalColumn    = "Final"
	textOrderColumn    = "Order"
	textMoreMembers    = "The list below has all {{.Count}} members."
	textNotKnownYet    = "Loading…"

	textSettings         = "Settings"
	textLanguage         = "Language"
	textAsSystem         = "Same as system"
	textEnglish          = "English"
	textPortuguese       = "Português (Brasil)"
	textLook             = "Appearance"
	textLight            = "Light"
	textDark             = "Dark"
	textTextSize         = "Text size"
	textSmall            = "Small"
	textNormal           = "Normal"
	textLarge            = "Large"
	textLargest          = "Largest"
	textAccent           = "Colour"
	textTeal             = "Teal"
	textBlue             = "Blue"
	textViolet           = "Violet"
	textRose             = "Rose"
	textAmber            = "Amber"
	textAlertAbout       = "Each conversation can also be muted on its own."
	textTray             = "When the window is closed"
	textTrayKeep         = "Keep running"
	textTrayQuit         = "Quit"
	textTrayMissing      = "Tertulia quits."
	textAboutProgram     = "About Tertulia"
	textAboutWords       = "Group chat without a server. Every computer keeps the whole conversation, in the same order."
	textVersion          = "Version"
	textBuiltWith        = "Built with"
	textDirectory        = "Data folder"
	textCopyDiagnostics  = "Copy diagnostics"
	textDiagnosticsAbout = "The diagnostics contain no messages, names or keys."
	textOpen             = "Open"
	textQuit             = "Quit Tertulia"
	textBack             = "Back"
	textMore             = "More"
	textSend             = "Send"
	textCancelReply      = "Cancel reply"

	textPortraitLine = "{{.Name}} changed their profile picture"

	textKeyHelp     = "Keyboard shortcuts"
	textKeySend     = "Send the message"
	textKeyLine     = "Begin a new line"
	textKeyMessage  = "Answer a message further up or down; the menu key shows what else can be done with it"
	textKeyEdit     = "Edit your last message, where nothing is written"
	textKeyEmphasis = "Bold and italic words"
	textKeyNext     = "Next conversation"
	textKeyPrevious = "Previous conversation"
	textKeyNumber   = "One of the first nine conversations"
	textKeyUnread   = "Previous and next conversation with new messages"
	textKeyEscape   = "Close or leave what is open"
	textKeyClose    = "Close the window"

	textUnreadable  = "Waiting for this message. This may take a while."
	textUnknown     = "Update Tertulia to see this message."
	textJoinedRoom  = "{{.Name}} joined"
	textWritesAt    = "{{.Name}} now writes at the computer of {{.Owner}}"
	textLeftRoom    = "{{.Name}} left"
	textRemovedLine = "{{.By}} removed {{.Name}}"
	textPromoted    = "{{.By}} made {{.Name}} an admin"
	textDemoted     = "{{.By}} took back {{.Name}}’s admin rights"
	textAskOn       = "{{.By}} decided that an admin approves new members"
	textAskOff      = "{{.By}} decided that new members need no approval"
	textClassOn     = "{{.By}} decided that only admins invite people"
	textClassOff    = "{{.By}} decided that all members may invite people"
	textRevokedLine = "{{.By}} revoked an invite"
	textAnAdmin     = "An admin"
	textOverruled   = "{{.Line}}. This had no effect, because another admin decided otherwise."
	textRenamedLine = "{{.Old}} is now called {{.New}}"
	textOrderLed    = "{{.By}} changed the order of messages: an elected leader settles it"
	textOrderShared = "{{.By}} changed the order of messages: it is settled without a leader"
	textTitleSet    = "{{.By}} named the conversation “{{.Name}}”"
	textShowAll     = "Show all ({{.Size}})"
	textFold        = "Show less"
	textCopyPart    = "Copy selected text"
	textLinkFailed  = "This link could not be opened."
	textGoToDay     = "Go to a day"
	textMessage     = "Message"

	textToday     = "Today"
	textYesterday = "Yesterday"
	textDay       = "{{.Weekday}}, {{.Day}} {{.Month}}"
	textDayOfYear = "{{.Weekday}}, {{.Day}} {{.Month}} {{.Year}}"
	textThousands = ","
	textDecimal   = "."

	textPassphrase           = "Passphrase"
	textPassphraseAsk        = "Your messages are locked"
	textPassphraseWrong      = "This is not the passphrase."
	textPassphraseDiffers    = "This is not the same."
	textPassphraseNow        = "Current passphrase"
	textPassphraseNext       = "New passphrase"
	textPassphraseAgain      = "Repeat it"
	textPassphraseAbout      = "Tertulia asks for it when it starts. Without it nobody can read your messages, not even you."
	textPassphraseNeeded     = "Enter a passphrase."
	textPassphraseSet        = "Set"
	textPassphraseSaved      = "Saved"
	textPassphraseRemoved    = "Removed"
	textPassphraseRemove     = "Remove passphrase"
	textPassphraseRemoveSure = "Anybody who has this computer’s files can then read your messages, unless the system’s keyring protects them."
	textPassphraseForgotten  = "Nobody can recover a forgotten passphrase. The other members still have your conversations. With another data folder, Tertulia starts anew."

	textBackup         = "Backup"
	textBackupMake     = "Make a backup"
	textBackupMade     = "The backup is done"
	textBackupKeep     = "Keep a copy somewhere else, too: this computer may break or get lost."
	textOpenFolder     = "Open folder"
	textBackupAbout    = "One file with all your conversations and your settings. It opens with this passphrase on any computer. Anyone who can open it can read everything and write in your name."
	textTakesLong      = "This may take a while."
	textFile           = "File"
	textFileChoose     = "Choose…"
	textFileNeeded     = "Enter the name of a file."
	textFileThere      = "There is already a file with this name."
	textFileNotWritten = "The file cannot be written. The disk is full, or the folder is not there or not yours."
	textFileNoBackup   = "This file is not here, is no backup, or is damaged."
	textRestore        = "Restore a backup"
	textRestoreDo      = "Restore"
	textRestoreAbout   = "You go on as before, with all conversations of the backup. Do not start Tertulia again with the data that the backup was made of."

	textExport        = "Export history"
	textExportAbout   = "One file with all messages of this conversation. Anyone who has the file can read them."
	textExportMade    = "The history is exported"
	textExportKeep    = "Tertulia shows it as an archive: in the settings, choose “Import a history”."
	textImport        = "Import a history"
	textImportDo      = "Import"
	textImportAbout   = "Choose a file with an exported conversation. You can read and search it here, and nobody else sees it."
	textFileNoHistory = "This file is not here, has no history, or is damaged."

	textNode           = "Node"
	textElsewhere      = "Use a node elsewhere"
	textElsewhereUse   = "Use it"
	textElsewhereAbout = "Does another computer of yours keep your conversations, one that is always on? Then this window can show them. On that computer, make a link with this command: tertulia attach-link --owner"
	textElsewhereStay  = "The conversations on this computer stay here, and it goes on receiving messages."
	textElsewhereNext  = "Several links are possible. When one node stops answering, Tertulia goes on with the next."
	textYourNode       = "your node"
	textOwnNode        = "Use this computer"
	textLinks          = "Attach link"
	textLinksHint      = "tertulia-attach:…"
	textLinksGood      = "You are {{.Name}} there."
	textLinksWrong     = "This is not a whole attach link. Copy all of it, from “tertulia-attach:” on."
	textLinksInvite    = "This is an invite to a conversation, not an attach link."
	textLinksDiffer    = "These links are for different people. Make all of them for the same name."
	textLinksOver      = "A link was revoked or has expired. Make a new one."
	textLinksGuest     = "A link allows only to read and write. For this window, make one with: tertulia attach-link --owner"
	textLinksSilent    = "No node answers. See whether the other computer is on and Tertulia runs there."
	textNodeUsed       = "Connected to {{.Node}}."
	textNodeNext       = "Connected to {{.Node}} since {{.Time}}, when {{.Before}} stopped answering."
	textNodeSilent     = "{{.Node}} does not answer. What you write is sent as soon as a node answers."
	textNodeOver       = "The link to {{.Node}} was revoked or has expired. To go on, make a new one."
	textNodeSeeking    = "Connecting…"
	textNodeSeekingAll = "Your conversations are on another computer."
	textNodeMissing    = "No node answers"
	textNodeMissingAll = "Your conversations are on another computer, which does not answer. They appear here as soon as it does."
	textNodeRefuses    = "Your link was revoked or has expired"
	textNodeRefusesAll = "The other computer does not let you in any more. Go back to this computer first, then use a new link."

	textKeep        = "Keep messages"
	textKeepForever = "Forever"
	textYear        = "1 year"
	textKeepAbout   = "The texts of older messages are erased from your copy of the conversation. This cannot be undone. Other members may keep theirs."
	textErase       = "Erase older messages"
	textForgotten   = "This text is not kept here any longer."

	textTooLong     = "This message is too long."
	textTooLongHint = "Split it in two: up to {{.Size}} fit."
	textBusy        = "This does not work right now."
	textTryAgain    = "Try again in a moment."
	textFailed      = "Something went wrong."
	textForbidden   = "You are not allowed to do this."
	textLater       = "Update Tertulia to do this."
	textReset       = "Some settings could not be read and were reset."
	textGone        = "This is not here any more."
	textNameNeeded  = "Enter a name."
	textNameLong    = "Use at most {{.Max}} characters."
	textNameOdd     = "This name has characters that cannot be shown."
)

// Keys of texts with plural forms; the fallbacks serve when no language file
// has them.
const (
	pluralMembers             = "members"
	pluralMembersFallback     = "{{.Count}} members"
	pluralSettles             = "members to be heard before the order is settled"
	pluralSettlesFallback     = "Until {{.Names}} are heard, the newest messages may change places."
	pluralReturns             = "members whose computers settle the order"
	pluralReturnsFallback     = "Until the computers of {{.Names}} are on, the newest messages may change places."
	pluralInfoMissing         = "members who lack a message"
	pluralInfoMissingFallback = "{{.Names}} do not have it yet."
	pluralUncompared          = "replicas not compared"
	pluralUncomparedFallback  = "{{.Count}} cannot be compared yet"
	pluralHeld                = "messages held back"
	pluralHeldFallback        = "{{.Count}} messages are not final yet."
	pluralHeldFor             = "messages held back for"
	pluralHeldForFallback     = "{{.Count}} messages are not final yet: they wait for {{.Names}}."
	pluralParked              = "entries held back"
	pluralParkedFallback      = "{{.Count}} more wait for what they build on."
	pluralDiffer              = "replicas that differ"
	pluralDifferFallback      = "{{.Count}} differ"
	pluralNew                 = "new messages"
	pluralNewFallback         = "{{.Count}} new"
	pluralTyping              = "people typing"
	pluralTypingFallback      = "{{.Count}} people are typing…"
	pluralMerge               = "merged messages"
	pluralMergeFallback       = "Some members were out of touch ({{.From}}–{{.To}}); {{.Count}} messages were added below"
	pluralDays                = "days"
	pluralDaysFallback        = "{{.Count}} days"
	pluralLeft                = "bytes left"
	pluralLeftFallback        = "{{.Count}} bytes left"
)

func textOfMembers(n int) string {
	return plural(pluralMembers, pluralMembersFallback, n, args{"Count": count(uint64(n))})
}

func textOfNew(n int) string {
	return plural(pluralNew, pluralNewFallback, n, args{"Count": count(uint64(n))})
}

func textOfTyping(n int) string {
	return plural(pluralTyping, pluralTypingFallback, n, args{"Count": count(uint64(n))})
}

func textOfLeft(bytes int) string {
	return plural(pluralLeft, pluralLeftFallback, bytes, args{"Count": count(uint64(bytes))})
}

// textOfMerge tells of a separation that ended, with days where they are not the
// one under which it is told.
func textOfMerge(m *chat.Merge, day string, now time.Time) string {
	from, to := m.From.Local(), m.To.Local()
	begin, end := textOfClock(from), textOfClock(to)
	if dayOf(from) != day {
		begin = textOfDay(from, now) + ", " + begin
	}
	if dayOf(to) != dayOf(from) {
		end = textOfDay(to, now) + ", " + end
	}
	return plural(pluralMerge, pluralMergeFallback, m.Count, args{"From": begin, "To": end, "Count": count(uint64(max(m.Count, 0)))})
}

// count writes n with a mark between thousands.
func count(n uint64) string {
	s := strconv.FormatUint(n, 10)
	if len(s) <= 3 {
		return s
	}
	mark := tr(textThousands)
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + mark + s[i:]
	}
	return s
}

func textOfSize(bytes int) string { return count(uint64((bytes+1023)/1024)) + " KB" }

func textOfFileSize(bytes int64) string {
	return strings.Replace(chat.SizeText(bytes), ".", tr(textDecimal), 1)
}

func textOfClock(t time.Time) string { return t.Format("15:04") }

// textOfDay names the day of t as seen from now.
func textOfDay(t, now time.Time) string {
	switch dayOf(t) {
	case dayOf(now):
		return tr(textToday)
	case dayOf(now.AddDate(0, 0, -1)):
		return tr(textYesterday)
	}
	return textOfDate(t, now)
}

// textOfTime is a moment to be kept or missed: the clock today, else with its day.
func textOfTime(t, now time.Time) string {
	if dayOf(t) == dayOf(now) {
		return textOfClock(t.Local())
	}
	return textOfDate(t.Local(), now) + ", " + textOfClock(t.Local())
}

func textOfDate(t, now time.Time) string {
	parts := args{"Weekday": tr(t.Weekday().String()), "Day": t.Day(), "Month": tr(t.Month().String()), "Year": t.Year()}
	if t.Year() != now.Year() {
		return tr(textDayOfYear, parts)
	}
	return tr(textDay, parts)
}

// textOfFullTime is a moment in full, to the second.
func textOfFullTime(t time.Time) string {
	return textOfDate(t.Local(), time.Time{}) + ", " + t.Local().Format("15:04:05")
}

// textOfMoment is short: the clock today, the weekday within a week, else the date.
func textOfMoment(t, now time.Time) string {
	switch {
	case t.IsZero():
		return ""
	case dayOf(t) == dayOf(now):
		return textOfClock(t)
	case t.After(now.AddDate(0, 0, -6)) && t.Before(now):
		return string([]rune(tr(t.Weekday().String()))[:3])
	}
	return t.Format("02/01/06")
}

// dayOf is the local calendar day of t, as a key that sorts.
func dayOf(t time.Time) string { return t.Local().Format("2006-01-02") }

func textOfDays(n int) string {
	return plural(pluralDays, pluralDaysFallback, n, args{"Count": count(uint64(n))})
}
