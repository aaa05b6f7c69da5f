package phrase

// Labels of card types.
const (
	CardPoll      = "Poll"
	CardQuiz      = "Quiz"
	CardDecision  = "Decision"
	CardSpeakers  = "List of speakers"
	CardQuestions = "Questions"
	CardMinutes   = "Minutes"
	CardSeveral   = "several answers"
	CardUnnamed   = "names not shown"
)

// Cards that no administrator opened.
const (
	CardUnofficial     = "Opened by {{.Name}}, not by an administrator."
	CardUnofficialKind = "not by an administrator"
	CardPostedBy       = "Posted automatically by the computer of {{.Name}}."
	CardOthers         = "Votes that no administrator opened"
	CardOthersKind     = "Not decisions of the group"
)

// What the removal of a person means for open cards.
const (
	RemovalBallot = "A vote is open. This person’s ballot counts if any member receives it before learning of the removal. It may count even if you close the vote first."
	RemovalHand   = "A removed person is taken off the list of speakers."
)

// A card whose closing time has passed, until it is closed.
const (
	CardOverdue          = "Time is up, not closed yet"
	CardSoFar            = "{{.Votes}} so far"
	CardAbandoned        = "Nobody can close this poll or list: {{.Name}}, who opened it, has left, and there is no administrator."
	CardStaysInMinutes   = "Minutes still show a poll or list in full if it is already closed, or already included in minutes."
	CardCollecting       = "This poll or list closes once the answers have been collected from the members. A poll may wait up to a week for members who are away."
	CardCloseEarlier     = "An admin can close it earlier, and so can {{.Name}}, unless they have left the conversation."
	CardAwaitsMembers    = "Not heard from since the closing time: {{.Names}}. Their computers may have new or changed votes."
	CardAwaitsMailbox    = "Not closed yet: votes that were cast in time may be at a mailbox that cannot be reached ({{.Names}}). It closes by itself once they are fetched."
	CardCloseUncollected = "Votes that are still at the mailbox will not count."
)

// Status of a card, and closing it.
const (
	CardCloses               = "Closes: {{.When}}"
	CardClosed               = "Closed"
	CardFinal                = "Final result"
	CardProvisional          = "Provisional result"
	CardNotCounted           = "This computer does not have the final count."
	CardProvisionalWhy       = "The result becomes final when enough members' computers have confirmed it."
	CardLate                 = "Your last vote does not count. {{.Name}} closed the vote on a computer that had not received it, and the final order has it after the close."
	CardLateAtDeadline       = "Your last vote does not count. The computer that closed the vote after its deadline had not received it, and the final order has it after the close."
	CardMaybeLate            = "Your last vote is not counted so far. The final result will show whether it came before voting closed."
	CardMaybeLateVoters      = "Votes that are not counted so far, because they may have come after voting closed: {{.Count}}"
	CardLeftBehindVoters     = "Votes that are not counted, because they came from a computer that the group has left behind: {{.Count}}"
	CardLateVoters           = "{{.Name}} closed the vote before all votes had arrived. Votes that the final order has after the close, and that do not count: {{.Count}}"
	CardLateVotersAtDeadline = "The vote was closed after its deadline, before all votes had arrived. Votes that the final order has after the close, and that do not count: {{.Count}}"
	CardLateBallots          = "At least one of the ballots that you sent arrived after voting closed, and does not count. Those that arrived in time still count."
	CardEnd                  = "Close it"
	CardEndSure              = "Close this poll or list for everybody? It cannot be opened again."
)

// Polls and decisions.
const (
	PollVote          = "Vote"
	PollRetract       = "Retract vote"
	PollNames         = "Who voted"
	PollCSV           = "Save as CSV"
	PollEnd           = "Close the vote"
	PollNoVotes       = "No votes"
	PollVotedOf       = "{{.Some}} of {{.All}} have voted"
	PollHidden        = "Results are shown after voting closes."
	PollNotSecret     = "This is not a secret ballot: members' computers store the signed votes, and the minutes include them."
	PollRight         = "Right answer"
	PollOwnRight      = "Your answer is right"
	PollOwnWrong      = "Your answer is wrong"
	PollFor           = "For"
	PollAgainst       = "Against"
	PollAbstain       = "Abstain"
	PollMissing       = "Not voted: {{.Names}}"
	PollBarred        = "Only the {{.Count}} people on the list vote on this. You are not on it."
	PollBarredOne     = "Only the one person on the list votes on this. You are not on it."
	PollYouVoted      = "You voted"
	PollNeeds         = "Needs: {{.Majority}}"
	PollQuorum        = "at least {{.Count}} must vote"
	MajoritySimple    = "More for than against"
	MajorityTwoThirds = "Two thirds of the votes for and against"
	MajorityAbsolute  = "More than half of all voters"
	MajorityUnanimous = "No vote against"
	Carried           = "Carried"
	NotCarried        = "Not carried"
	NoQuorum          = "Not carried: too few voted"
)

// Speakers.
const (
	SpeakTopic     = "Discussion"
	SpeakAbout     = "People raise their hands, and you call them."
	SpeakRaise     = "Raise hand"
	SpeakLower     = "Lower hand"
	SpeakDone      = "I have finished"
	SpeakNext      = "Call {{.Name}}"
	SpeakEndTurn   = "End the turn"
	SpeakCall      = "Call now"
	SpeakUp        = "Move up"
	SpeakTime      = "Speaking time"
	SpeakEach      = "{{.Time}} for each speaker"
	SpeakNow       = "Speaking now"
	SpeakWaiting   = "Waiting"
	SpeakSpoke     = "Have spoken: {{.Names}}"
	SpeakSpeaks    = "{{.Name}} is speaking"
	SpeakYourTurn  = "It is your turn"
	SpeakYourPlace = "You are number {{.Count}}"
	SpeakNobody    = "No hand is up"
	SpeakOrder     = "Everybody sees the hands in the same order."
)

// Questions.
const (
	AskTopic     = "Your questions"
	AskAbout     = "People ask and upvote. The questions with most votes come first."
	AskAsk       = "Ask a question"
	AskUpvote    = "Upvote"
	AskUnvote    = "Take back upvote"
	AskAnswer    = "Mark as answered"
	AskReopen    = "Mark as open"
	AskAnswered  = "Answered"
	AskNone      = "No questions yet"
	AskNotSecret = "Names are not shown, but members' computers record who asked each question."
)

// Minutes.
const (
	MinutesSign     = "Sign"
	MinutesReadSign = "Read and sign"
	MinutesRead     = "Read minutes"
	MinutesSave     = "Save as a page"
	MinutesSigners  = "Who signed"
	MinutesNone     = "No signatures yet"
	MinutesOpenVote = "The vote {{.Title}} is still open, so these minutes do not have its result."
	MinutesOpenMany = "The votes {{.Titles}} are still open, so these minutes do not have their results."
)

// Keys of texts with plural forms.
const (
	PluralVotes      = "votes cast"
	PluralSeats      = "seats to fill"
	PluralBallots    = "ballots left"
	PluralHands      = "hands up"
	PluralQuestions  = "questions open"
	PluralSignatures = "signatures given"
)
