import { act } from "../model/commands";
import type { Position } from "../model/replay";
import { state } from "../model/state";
import { packetName, words } from "../words/words";
import { Button } from "./button";

/** Lists the packets in flight, each with the actions that apply to it. */
export function Flights({ at: { replay, step } }: { at: Position }) {
  const w = words();
  const all = replay.sentBy(step).filter((flight) => flight.ended > step);
  const shown = all.filter(({ packet, held }) => replay.shows(packet, state.shown) || (held <= step && !packet.fixed));
  return (
    <section class="flights panel" aria-label={w.inFlight} tabIndex={0}>
      <h2>
        {w.inFlight} {all.length > shown.length && <span class="muted">({w.hidden(all.length - shown.length)})</span>}
      </h2>
      {shown.length === 0 && <p class="muted">{w.noneInFlight}</p>}
      <ul>
        {shown.map(({ packet, held }) => (
          <li key={packet.id} class="row">
            <span class="grow">
              {packet.from} → {packet.to} <b>{packetName(packet)}</b> {held <= step && <span class="warning">{w.held}</span>}
            </span>
            {!packet.fixed &&
              (["hold", "drop", "deliver"] as const).map((verb) => (
                <Button
                  key={verb}
                  disabled={verb === "hold" && held <= step}
                  onClick={() => act({ do: verb, packet: packet.id })}
                >
                  {w.actions[verb]}
                </Button>
              ))}
          </li>
        ))}
      </ul>
    </section>
  );
}
