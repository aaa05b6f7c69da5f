// The ballot of an official motion or election, which opens by itself and fills a guest's screen.
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { cardOf, markOpened, unopenedBallot, voteAfter } from "../model/cards";
import { state } from "../model/state";
import type { Card } from "../protocol";
import { t } from "../words";
import { useUpdates } from "./card";
import { closeSheet, openSheet, Sheet } from "./sheet";

/** How long a new ballot ignores taps, which were meant for what it has covered. */
const guardMs = 500;

/** Draws the parts of a ballot: its card, and what it must not hide of the rest of the meeting. */
interface Draw {
  card: (card: Card) => VNode;
  meeting: () => VNode;
}

/** Returns the current item of the agenda. There is none once the meeting has ended. */
const currentItem = () => state.docked.find((card) => card.current)?.current;

function openBallot(draw: Draw, id: string) {
  markOpened(id);
  openSheet(<Ballot draw={draw} id={id} />);
}

/** Opens a ballot that has become due, as soon as the person is neither typing nor in a dialog. */
export function useDueBallot(draw: Draw): void {
  useEffect(() => {
    const id = unopenedBallot();
    const field = document.activeElement;
    const typing = field instanceof HTMLTextAreaElement && field.value;
    if (id && !state.sheet && !typing) openBallot(draw, id);
  });
}

function Ballot({ draw, id }: { draw: Draw; id: string }) {
  useUpdates();
  const card = cardOf(id);
  const next = unopenedBallot();
  const [ready, setReady] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setReady(true), guardMs);
    return () => clearTimeout(timer);
  }, []);
  // People tend to leave a finished ballot on the screen, so it follows the meeting.
  const [item] = useState(currentItem);
  const later = card?.closed ? voteAfter(id) : undefined;
  const isOver = !card || (card.closed && state.online && currentItem() !== item);
  useEffect(() => {
    if (next && !card?.due) openBallot(draw, next);
    else if (isOver) closeSheet();
    else if (later) openBallot(draw, later);
  }, [next, later, isOver]);
  return (
    <div class={ready ? "ballot" : "ballot guarded"}>
      <Sheet title={t("VotingTitle")} kind="tall">
        <p class="banner" role="status" hidden={state.online}>
          {!state.online && state.notice}
        </p>
        {draw.meeting()}
        {/* The key scrolls back to the top for the result. */}
        <div key={card?.closed} class={card?.closed ? "scrolls" : "scrolls voting"} tabIndex={card?.closed ? 0 : undefined}>
          {card && draw.card(card)}
        </div>
      </Sheet>
    </div>
  );
}
