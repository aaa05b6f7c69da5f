package weeks

// action is something that people or their computers do.
type action struct {
	args   string // the names of the arguments
	weight int    // how often the planner chooses the action; 0 if it comes only with other steps, or only in rotas

	// plan adds a step for the given running device to the story, if one is possible.
	plan func(p *planner, device, verb string)
	// play performs a step, and records it in the model. It returns false if the step is impossible now.
	play func(w *world, s step) bool
}

var actions = map[string]action{
	"network":  {"ROUND-TRIP LOSS", 0, nil, (*world).setNetwork},
	"internet": {"", 0, nil, (*world).useInternet},
	"branch":   {"", 0, nil, (*world).branch},
	"back":     {"", 0, nil, (*world).back},
	"compare":  {"", 0, nil, (*world).compare},
	"rest":     {"DURATION", 2, (*planner).rest, (*world).rest},
	"wait":     {"DURATION", 0, nil, (*world).wait},
	"sleep":    {"DURATION", 0, nil, (*world).sleep},
	"settle":   {"", 3, (*planner).forAll, (*world).settle},
	"start":    {"CLOCK-ERROR", 4, (*planner).startAnother, (*world).start},
	"quit":     {"", 2, (*planner).stop, (*world).quit},
	"crash":    {"", 3, (*planner).stop, (*world).crash},
	"cut":      {"", 2, (*planner).forDevice, (*world).cut},
	"heal":     {"", 2, (*planner).forAll, (*world).heal},
	"backup":   {"", 2, (*planner).backup, (*world).backup},
	"restore":  {"", 3, (*planner).restore, (*world).restore},
	"link":     {"", 2, (*planner).link, (*world).link},

	"create":  {"ROOM ORDER", 1, (*planner).create, (*world).create},
	"invite":  {"ROOM DEVICE", 5, (*planner).invite, (*world).invite},
	"leave":   {"ROOM", 1, (*planner).leave, (*world).leave},
	"remove":  {"ROOM PERSON", 2, (*planner).remove, (*world).remove},
	"direct":  {"PERSON", 3, (*planner).direct, (*world).direct},
	"accept":  {"", 3, (*planner).forDevice, (*world).accept},
	"block":   {"PERSON", 1, (*planner).aboutPerson, (*world).block},
	"unblock": {"", 1, (*planner).forDevice, (*world).unblock},
	"mailbox": {"ROOM|own stores|settles", 3, (*planner).mailbox, (*world).addMailbox},
	"timer":   {"ROOM DURATION", 6, (*planner).timer, (*world).setTimer},

	"say":     {"ROOM NEW", 14, (*planner).post, (*world).say},
	"file":    {"ROOM NEW", 4, (*planner).post, (*world).sendFile},
	"video":   {"ROOM NEW", 0, (*planner).video, (*world).sendFile},
	"poll":    {"ROOM NEW", 2, (*planner).post, (*world).openPoll},
	"reply":   {"MESSAGE NEW", 4, (*planner).reply, (*world).reply},
	"forward": {"MESSAGE ROOM NEW", 2, (*planner).forward, (*world).forward},
	"edit":    {"MESSAGE", 5, (*planner).change, (*world).edit},
	"delete":  {"MESSAGE", 4, (*planner).change, (*world).deleteMessage},
	"vote":    {"MESSAGE", 5, (*planner).vote, (*world).vote},
	"read":    {"ROOM", 5, (*planner).inRoom, (*world).read},

	"name":     {"", 0, (*planner).forDevice, (*world).changeName},
	"title":    {"ROOM", 0, (*planner).inOwnGroup, (*world).changeTitle},
	"describe": {"ROOM", 0, (*planner).inOwnGroup, (*world).changeDescription},
	"pin":      {"MESSAGE", 0, (*planner).pin, (*world).togglePin},
	"ask":      {"ROOM", 0, nil, (*world).requireApproval},
	"request":  {"ROOM DEVICE", 0, nil, (*world).request},
	"share":    {"ROOM", 0, nil, (*world).shareLink},
	"join":     {"ROOM", 0, nil, (*world).joinByLink},
	"approve":  {"ROOM", 0, (*planner).inOwnGroup, (*world).approve},

	"convene":     {"ROOM", 4, (*planner).meeting, (*world).convene},
	"ballot":      {"ROOM", 0, nil, (*world).castBallot},
	"adjourn":     {"ROOM", 0, nil, (*world).adjourn},
	"change-roll": {"ROOM", 3, (*planner).inOwnGroup, (*world).changeRoll},

	"found":   {"ORDER", 0, nil, (*world).found},
	"meet":    {"PERSON", 0, nil, (*world).meet},
	"replace": {"on|off", 0, nil, (*world).replace},
	"lose":    {"FRIEND", 0, nil, (*world).lose},
	"find":    {"", 0, nil, (*world).findStrayed},
	"copy":    {"own|foreign", 0, nil, (*world).copyDisk},
	"carry":   {"", 0, nil, (*world).carry},
}
