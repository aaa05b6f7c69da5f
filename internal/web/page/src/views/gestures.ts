// Gestures on a message: opening its menu, and swiping to reply.
import { touch } from "../model/state";
import type { Point } from "./sheet";

const longPressMs = 450;
/** Distances in px. Movement within tapSlack is still a tap, and a swipe of replyDistance starts a reply. */
const tapSlack = 10;
const replyDistance = 56;

/** The single touch being tracked. It is module state, because a row may be re-rendered during the gesture. */
let press: (Point & { timer: number; moved?: boolean; swiped: number }) | undefined;

/** Returns the event handlers of a message. */
export function gestures(menu: (at: Point) => void, reply?: () => void) {
  const onControl = (event: Event, selector = "a, button") => (event.target as Element).closest(selector);
  const pointOf = (event: MouseEvent) => ({ x: event.clientX, y: event.clientY });
  const slide = (event: Event, px: number) => {
    (event.currentTarget as HTMLElement).style.transform = px ? `translateX(${px}px)` : "";
  };
  const release = (event: PointerEvent) => {
    if (!press) return;
    clearTimeout(press.timer);
    slide(event, 0);
    if (event.type === "pointerup" && Math.abs(press.swiped) >= replyDistance) reply?.();
    press = undefined;
  };
  return {
    onPointerDown(event: PointerEvent) {
      clearTimeout(press?.timer);
      if (event.pointerType === "mouse" || !event.isPrimary || onControl(event, "a")) return;
      const at = { ...pointOf(event), held: true };
      press = { ...at, swiped: 0, timer: setTimeout(() => menu(at), longPressMs) };
    },
    onPointerMove(event: PointerEvent) {
      if (!press) return;
      const [dx, dy] = [event.clientX - press.x, event.clientY - press.y];
      press.moved ||= Math.hypot(dx, dy) > tapSlack;
      if (!press.moved) return;
      clearTimeout(press.timer);
      if (reply && (press.swiped || Math.abs(dx) > Math.abs(dy))) press.swiped = dx;
      slide(event, Math.max(-replyDistance, Math.min(press.swiped, replyDistance)));
    },
    onPointerUp: release,
    onPointerCancel: release,
    onClick(event: MouseEvent) {
      if (touch && !onControl(event)) menu(pointOf(event));
    },
    onContextMenu(event: MouseEvent) {
      if (onControl(event, "a") || getSelection()?.toString()) return;
      event.preventDefault();
      clearTimeout(press?.timer);
      menu(pointOf(event));
    },
    onKeyDown(event: KeyboardEvent) {
      const row = event.currentTarget as Element;
      if (event.target !== row || (event.key !== "Enter" && event.key !== " ")) return;
      event.preventDefault();
      const { left, bottom } = (row.querySelector(".bubble") ?? row).getBoundingClientRect();
      menu({ x: left, y: bottom });
    },
  };
}
