package phrase

// Texts about the page's notifications and the home screen, translated in ../translations/push.LANGUAGE.json.
const (
	PushImportant      = "Mentions, replies and votes"
	PushImportantOwn   = "Mentions, direct messages and votes"
	PushAbout          = "Notifications are encrypted, and are delivered through your browser maker’s push service."
	PushOnlyOpen       = "For now, notifications come only while this page is open."
	PushNeedsHTTPS     = "Notifications need an https address, which this page does not have."
	PushNeedsHome      = "On an iPhone or iPad, notifications need this page on the home screen."
	PushStopped        = "Notifications have stopped. Open the page to renew them."
	PushUnknownService = "This browser uses an unknown push service."
	PushFull           = "This computer cannot send notifications to any more browsers."

	HomeAdd       = "Add to home screen"
	HomeSteps     = "Open your browser’s menu, and choose “Add to Home Screen”."
	HomeStepsIOS  = "Tap Share, then “Add to Home Screen”. If the new icon asks for your name, enter the same one and choose “That is me”."
	PushOn        = "Notifications are on."
	HomeMoveFirst = "First switch to the address that also works from home, then add that page to the home screen."
)
