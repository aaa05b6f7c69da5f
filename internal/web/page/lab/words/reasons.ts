// Chooses the sentence that says why a step happens.
import type { Replay } from "../model/replay";
import type { Packet, RunEvent } from "../model/types";
import { words } from "./words";

/** The kinds of events, the one that best explains a step first. */
const significance: RunEvent["event"][] = [
  "violation",
  "view",
  "final",
  "write",
  "suspect",
  "role",
  "crash",
  "restart",
  "freeze",
  "thaw",
  "cut",
  "mend",
  "hold",
  "trust",
  "send",
  "lose",
  "receive",
];

function rank(e: RunEvent): number {
  const movesClock = e.event === "receive" && e.packet.entries;
  if (movesClock) return significance.indexOf("write") + 0.5;
  return significance.includes(e.event) ? significance.indexOf(e.event) : significance.length;
}

function packetReason({ type }: Packet, isSent: boolean, isLamport: boolean): string {
  const { reasons } = words();
  if (type === "MESSAGE") return isLamport ? reasons.broadcast : reasons.copies;
  const known = (isSent ? reasons.sent : reasons.received)[type] ?? reasons.sent[type.replace(/-(OK|NO)$/, "")];
  return known ?? reasons.background;
}

function reasonFor(e: RunEvent, replay: Replay): string {
  const { reasons } = words();
  const isLamport = replay.run.ordering === "lamport";
  const byOrder = reasons[replay.run.ordering];
  const tick = replay.textbook.ticks.get(e);
  switch (e.event) {
    case "start":
      return byOrder.start;
    case "end":
      if (replay.violations.length > 0) return reasons.violation;
      return replay.statesAt(e.step).some(({ status, queue }) => status === "running" && queue) ? reasons.stuck : reasons.end;
    case "final":
      // The usual reason would be untrue if the rule that is switched off is the one that makes a message final.
      if (replay.run.rule) return reasons.finalWithoutRule;
      return e.late && isLamport ? reasons.late : byOrder.final;
    case "write":
      return e.entry.text ? byOrder.write : reasons.link;
    case "receive":
      if (tick && isLamport) return reasons.clock(e.node ?? "", e.clock ?? 0, tick);
      return packetReason(e.packet, false, isLamport);
    case "send":
      return packetReason(e.packet, true, isLamport);
    case "role":
      return reasons.roles[e.role];
    case "timeout":
      return timeoutReason(e.node, replay.run.steps[e.step]?.events ?? [], isLamport);
    default:
      return reasons[e.event];
  }
}

/** Explains a timeout by the packet that it has caused, which is hidden. */
function timeoutReason(node: string | undefined, events: RunEvent[], isLamport: boolean): string {
  const sent = events.find((e) => e.event === "send" && e.node === node && e.packet.layer !== "background");
  return sent?.event === "send" ? packetReason(sent.packet, true, isLamport) : words().reasons.suspect;
}

/** Returns the reason for the most significant of a step's visible events. */
export function reason(events: RunEvent[], replay: Replay): string {
  const [main] = [...events].sort((a, b) => rank(a) - rank(b) || (a.node ?? "").localeCompare(b.node ?? ""));
  return main ? reasonFor(main, replay) : words().reasons.hidden;
}
