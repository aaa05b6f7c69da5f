// The projector screen: a read-only display of a room's cards and its QR code for joining.
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { state } from "../model/state";
import type { Card, Wall } from "../protocol";
import { t } from "../words";
import { Closing, Heading, ItemLines, Mark, Outcome, Wording } from "./card";
import { Icon } from "./icons";
import { QR } from "./qr";

/** The range and step of a column's font size, in percent. */
const [largest, smallest, step] = [150, 30, 5];

export function WallView({ wall }: { wall: Wall }) {
  const { poll, lists = [], address } = wall;
  // Hide the QR code while offline, because the node may have stopped or changed its address, and after the meeting.
  const qr = state.online && poll?.type !== "ended" ? wall.qr : undefined;
  const main = [poll ?? [], lists].flat();
  const side = main.splice(poll ? 1 : 2);
  const corner = main.length > 0 && !wall.early;
  return (
    <main class={corner ? "wall corner" : main.length > 0 ? "wall" : "wall idle"}>
      <link rel="stylesheet" href="wall.css" />
      <header>
        <h1 dir="auto">{wall.room}</h1>
        {wall.topic && (
          <h2 class="accent" dir="auto">
            {wall.topic}
          </h2>
        )}
        <p class="error" role="status">
          {!state.online && t("ProjectorLost")}
        </p>
      </header>
      {main.length > 0 && <Column cards={main} />}
      {(qr || side.length > 0) && (
        <Column cards={side} narrow={main.length > 0}>
          {qr && (
            <section class="join">
              <QR lines={qr} />
              <b>{t("ProjectorJoin")}</b>
              {!corner && <small>{t("ProjectorCamera")}</small>}
              {!corner && <code>{typed(address ?? "")}</code>}
            </section>
          )}
        </Column>
      )}
    </main>
  );
}

/** Formats a URL for typing by hand, with the access code in groups of four. parseCode ignores the dashes. */
function typed(address: string): string {
  const [front, code = ""] = address.split("#");
  return `${front}#\n${code.replace(/.{4}(?!$)/g, "$&-").replace(/.{20}/g, "$&\n")}`;
}

/** A column of cards, in the largest font size at which everything fits. */
function Column({ cards, narrow, children }: { cards: Card[]; narrow?: boolean; children?: ComponentChildren }) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const fit = () => {
      const column = box.current;
      for (let size = narrow ? 100 : largest; column && size >= smallest; size -= step) {
        column.style.fontSize = `${size}%`;
        if (column.scrollHeight <= column.clientHeight) break;
      }
    };
    fit();
    const watcher = new ResizeObserver(fit);
    if (box.current) watcher.observe(box.current);
    return () => watcher.disconnect();
  });
  return (
    <div class={narrow ? "column narrow" : "column"} ref={box}>
      {children}
      {cards.map((card) => (
        <section
          key={card.id}
          class={card === state.wall?.poll ? `card poll ${card.type}` : card.items || card.verdict ? "card" : "card vacant"}
          aria-label={card.title || card.kind}
        >
          <Heading card={{ ...card, topic: card.topic === state.wall?.topic ? "" : card.topic }} />
          <Wording card={card} />
          <div class={(card.items?.length ?? 0) > 8 ? "many" : ""}>
            {card.items?.map((item) => (
              <div key={item.id}>
                {item.heading && <small class="heading">{item.heading}</small>}
                <div class="listed">
                  {item.mark === "upvote" && <Icon name="up" />}
                  {item.grade && <Mark item={item} />}
                  <ItemLines item={item} />
                </div>
              </div>
            ))}
          </div>
          {card === state.wall?.poll || !card.items ? <Outcome card={card} /> : card.closes && <Closing at={card.closes} />}
        </section>
      ))}
    </div>
  );
}
