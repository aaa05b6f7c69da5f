// Whether the chair's panel is beside the conversation.
import { state, update } from "./state";

/** The screen has room for the panel. */
export const roomy = matchMedia("(min-width: 1080px)");
roomy.addEventListener("change", () => update());

/** Whether the owner opened or closed the panel, by room and agenda. Without a choice, an open agenda opens the panel. */
const choices = new Map<string, boolean>();
const choiceKey = () => `${state.head.room} ${state.head.agenda}`;

export const panelShown = () => roomy.matches && state.head.chair && (choices.get(choiceKey()) ?? !!state.head.agenda);

export function setOpen(open: boolean) {
  choices.set(choiceKey(), open);
  update();
}
