// The ballot of an official motion or election, which opens by itself and fills a guest's screen.
import type { VNode } from "preact";
import { useEffect, useState } from "preact/hooks";
import { cardOf, markOpened, unopenedBallot } from "../model/cards";
import { state } from "../model/state";
import type { Card } from "../protocol";
import { t } from "../words";
import { useUpdates } from "./card";
import { closeSheet, openSheet, Sheet } from "./sheet";

/** How long a new ballot ignores taps, which were meant for what it has covered. */
const guardMs = 500;

type Draw = (card: Card) => VNode;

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
  // A vote that opens later replaces a finished ballot, which people tend to leave on the screen.
  useEffect(() => {
    if (next && !card?.due) openBallot(draw, next);
    else if (!card) closeSheet();
  }, [next, !card]);
  return (
    <div class={ready ? "ballot" : "ballot guarded"}>
      <Sheet title={t("VotingTitle")} kind="tall">
        {/* The key scrolls back to the top for the result. */}
        <div key={card?.closed} class={card?.closed ? "scrolls" : "scrolls voting"} tabIndex={card?.closed ? 0 : undefined}>
          {card && draw(card)}
        </div>
      </Sheet>
    </div>
  );
}
