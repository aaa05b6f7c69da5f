// Modal dialogs ("sheets"), one at a time. Safari 15 has no dialog element, so focus is managed here.
import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { reason, state, touch, update } from "../model/state";
import type { Refusal } from "../protocol";
import { t } from "../words";
import { Icon, IconButton, type IconName } from "./icons";

let opener: Element | null = null;
let count = 0;

export function openSheet(sheet: VNode): void {
  if (!state.sheet) opener = document.activeElement;
  sheet.key = ++count;
  update({ sheet, toast: undefined }); // an earlier notice would cover the dialog
}

/** Closes the dialog. The focus moves to `next` if given, or else back to the element that opened it. */
export function closeSheet(next?: Element | null): void {
  opener = next ?? opener;
  update({ sheet: undefined });
}

/** Restores the focus after the last dialog has closed. */
export function restoreFocus(): void {
  // The opener may be gone, like the button "Vote" after the vote.
  const next = opener && !opener.isConnected ? document.querySelector(".composer button") : opener;
  if (next instanceof HTMLElement) next.focus({ preventScroll: true });
  opener = null;
}

/** Moves the focus by `step` among `elements`, wrapping around at the ends. */
export function stepFocus(elements: Iterable<Element>, step: number): void {
  const all = ([...elements] as HTMLElement[]).filter((element) => element.getClientRects().length > 0);
  const at = all.indexOf(document.activeElement as HTMLElement);
  all[at < 0 && step < 0 ? all.length - 1 : (at + step + all.length) % all.length]?.focus();
}

export interface Point {
  x: number;
  y: number;
  /** Where the menu ends if it must open upwards. The default is `y`. */
  top?: number;
  /** The point comes from a long press, and the finger is still down. */
  held?: boolean;
}

interface Props {
  title: string;
  /** Makes the dialog a menu, which has no heading and opens at this point on wide screens. */
  at?: Point;
  kind?: "tall" | "viewer" | "paper";
  /** Adds a button that returns to the previous dialog. */
  back?: () => unknown;
  children: ComponentChildren;
}

export function Sheet({ title, at, kind, back, children }: Props) {
  const box = useRef<HTMLDivElement>(null);
  const pressed = useRef<EventTarget | null>(null);
  useLayoutEffect(() => {
    const sheet = box.current;
    if (!sheet) return;
    if (at) {
      sheet.style.setProperty("--x", `${Math.max(8, Math.min(at.x, innerWidth - sheet.offsetWidth - 8))}px`);
      const y = at.y + sheet.offsetHeight + 8 > innerHeight ? (at.top ?? at.y) - sheet.offsetHeight : at.y;
      sheet.style.setProperty("--y", `${Math.max(8, y)}px`);
    }
    (sheet.querySelector<HTMLElement>("[data-focus]") ?? sheet).focus({ preventScroll: true });
    const onKey = (event: KeyboardEvent) => {
      const arrow = at && { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 }[event.key];
      const step = event.key === "Tab" ? (event.shiftKey ? -1 : 1) : arrow;
      if (event.key === "Escape" && !event.isComposing) closeSheet();
      else if (step)
        stepFocus(sheet.querySelectorAll("a, button:enabled, input:not([hidden]), textarea, select, [tabindex='0']"), step);
      else return;
      event.preventDefault();
    };
    document.addEventListener("keydown", onKey);
    return () => document.removeEventListener("keydown", onKey);
  }, []);
  // The end of the long press that opened the sheet must not count as a click on it.
  const guard = (event: MouseEvent) => {
    if (pressed.current || event.detail === 0 || !at?.held) return;
    event.stopPropagation();
    event.preventDefault();
  };
  return (
    // biome-ignore lint/a11y: Escape does what a click beside the sheet does
    <div
      class={`shade ${at ? "menu" : (kind ?? "")}`}
      onPointerDown={(event) => (pressed.current = event.target)}
      onClickCapture={guard}
      onClick={(event) => pressed.current === event.currentTarget && event.target === event.currentTarget && closeSheet()}
      onContextMenu={(event) => at && event.preventDefault()}
    >
      <div class="sheet" role="dialog" aria-modal="true" aria-label={title} tabIndex={-1} ref={box}>
        {!at && (
          <div class="bar">
            {back && <IconButton icon="back" label={t("Back")} onClick={back} />}
            <h2 dir="auto">{title}</h2>
            <IconButton icon="close" label={t("Close")} onClick={() => closeSheet()} />
          </div>
        )}
        {children}
        {at && <IconButton icon="close" class="unseen" label={t("Close")} onClick={() => closeSheet()} />}
      </div>
    </div>
  );
}

/** Returns where the menu of a button opens. */
export function below(event: Event): Point {
  const { left, top, bottom } = (event.currentTarget as Element).getBoundingClientRect();
  return { x: left, y: bottom, top };
}

/** A menu item. Choosing it calls `run` and closes the menu, unless `run` opened another dialog. */
export function Choice({ icon, label, danger, run }: { icon: IconName; label: string; danger?: boolean; run: () => unknown }) {
  const choose = () => {
    const sheet = state.sheet;
    run();
    if (state.sheet === sheet) closeSheet();
  };
  return (
    <button type="button" class={danger ? "choice danger" : "choice"} onClick={choose}>
      <Icon name={icon} />
      {label}
    </button>
  );
}

/** Asks for confirmation before an action that cannot be undone. The button is red unless the action is `harmless`. */
export function confirm(title: string, about: ComponentChildren, label: string, run: () => unknown, harmless?: boolean): void {
  const agree = () => {
    closeSheet();
    run();
  };
  openSheet(
    <Sheet title={title}>
      <p>{about}</p>
      <div class="buttons">
        <button type="button" class="button" data-focus={!touch || undefined} onClick={() => closeSheet()}>
          {t("Cancel")}
        </button>
        <button type="button" class={harmless ? "button primary" : "button danger"} onClick={agree}>
          {label}
        </button>
      </div>
    </Sheet>,
  );
}

interface PromptProps {
  title: string;
  label: string;
  button: string;
  value?: string;
  /** An explanation above the field. */
  about?: string;
  /** Shows the keyboard for digits. */
  numeric?: boolean;
  /** Takes several lines. The label is then not drawn. */
  lines?: boolean;
  /** Handles the entered text. The dialog closes unless this returns an error. */
  submit: (text: string) => Promise<Refusal | undefined>;
}

/** Asks for a text. */
export function Prompt({ title, label, button, value, about, numeric, lines, submit }: PromptProps) {
  const [text, setText] = useState(value ?? "");
  const [error, setError] = useState("");
  const [busy, setBusy] = useState(false);
  const onSubmit = async (event: Event) => {
    event.preventDefault();
    const sheet = state.sheet;
    setBusy(true);
    const refusal = await submit(text.trim());
    setBusy(false);
    if (refusal) setError(reason(refusal));
    else if (state.sheet === sheet) closeSheet();
  };
  const onInput = (event: Event) => setText((event.currentTarget as HTMLInputElement).value);
  const field = { dir: "auto", "data-focus": true, value: text, onInput } as const;
  return (
    <Sheet title={title}>
      {about && <p>{about}</p>}
      <form onSubmit={onSubmit}>
        {lines ? (
          <textarea aria-label={label} {...field} />
        ) : (
          <label>
            {label}
            <input autocomplete="off" inputMode={numeric ? "numeric" : undefined} {...field} />
          </label>
        )}
        <p class="error" role="alert">
          {error}
        </p>
        <button type="submit" class="button primary" disabled={busy || !text.trim()}>
          {button}
        </button>
      </form>
    </Sheet>
  );
}
