// The views that the first screen does not need: the forms of meetings, the owner's menus and the projector. They are a
// bundle of their own; see lazy.ts.
export { MeetingMenu } from "./cardform";
export { Item, openMenu } from "./dialog";
export { askToJoin, invite } from "./invite";
export { openPanel, Panel } from "./panel";
export { Returning } from "./returning";
export { Rooms } from "./rooms";
export { WallView } from "./wall";
