// Chooses the sentence that says why a step happens.
import type { Replay } from "../model/replay";
import { state } from "../model/state";
import type { Entry, Packet, Reason, RunEvent } from "../model/types";
import { tr } from "./translate";
import { entryName, list, words } from "./words";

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

function rank(e: RunEvent, replay: Replay): number {
  const bringsMessage = e.event === "receive" && e.packet.entries;
  const outranks = replay.run.ordering === "lamport" ? "suspect" : "crash"; // only a Lamport clock needs explaining
  if (bringsMessage) return significance.indexOf(outranks) - 0.5;
  return significance.includes(e.event) ? significance.indexOf(e.event) : significance.length;
}

/** Reports whether a packet's message had been sent in an earlier step. */
function isResent({ id, entries = [] }: Packet, replay: Replay): boolean {
  const sent = replay.flights.get(id)?.sent ?? 0;
  const hasMessage = (other: Packet) => other.entries?.some((entry) => entry.id === entries[0]?.id);
  return replay.sentBy(sent - 1).some((flight) => hasMessage(flight.packet));
}

function packetReason(packet: Packet, isSent: boolean, replay: Replay): string {
  const { reasons } = words();
  const { type } = packet;
  if (type === "MESSAGE" && isResent(packet, replay)) return reasons.resent;
  if (type === "MESSAGE") return replay.run.ordering === "lamport" ? reasons.broadcast : reasons.copies;
  const known = (isSent ? reasons.sent : reasons.received)[type] ?? reasons.sent[type.replace(/-(OK|NO)$/, "")];
  return known ?? reasons.background;
}

function reasonFor(e: RunEvent, replay: Replay): string {
  const { reasons } = words();
  const isLamport = replay.run.ordering === "lamport";
  const byOrder = reasons[replay.run.ordering];
  const node = e.node ?? "";
  const tick = replay.textbook.ticks.get(e);
  switch (e.event) {
    case "start":
      return byOrder.start;
    case "end":
      if (replay.violations.length > 0) return reasons.brokenEnd;
      return replay.statesAt(e.step).some(({ status, queue }) => status === "running" && queue) ? reasons.stuck : reasons.end;
    case "final":
      // The usual reason would be untrue if the rule that is switched off is the one that makes a message final.
      if (replay.run.rule) return reasons.finalWithoutRule;
      if (!isLamport) return byOrder.final(node, entryName(e.entry));
      return e.late ? reasons.late : (tieReason(node, e.entry, e.step, replay) ?? byOrder.final(node, entryName(e.entry)));
    case "write":
      return e.entry.text ? byOrder.write : reasons.link;
    case "receive":
      if (tick && isLamport) return reasons.clock(node, e.clock ?? 0, tick);
      if (e.packet.type === "ACK") return ackReason(node, e.step, replay);
      if (e.packet.type === "OK" && stateOf(node, e.step, replay)?.role?.endsWith("candidate"))
        return reasons.goesOn(node, e.packet.from);
      if (e.packet.type === "ELECTION" && !answers(node, e.step, replay)) return reasons.cannotLead(node);
      return packetReason(e.packet, false, replay);
    case "send":
      return packetReason(e.packet, true, replay);
    case "role":
      return e.role === "follower" ? followerReason(node, e.step, replay) : reasons.roles[e.role];
    case "timeout":
      return timeoutReason(node, e.step, replay);
    case "violation": {
      const rule = state.start?.catalog.rules.find(({ name }) => name === replay.run.rule);
      return reasons.violation(rule && tr(rule.title));
    }
    case "suspect":
      return suspicionReason(e.step, replay);
    case "view":
      return viewReason(node, e.step, e.peers ?? [], replay);
    default:
      return reasons[e.event];
  }
}

const stateOf = (node: string, step: number, replay: Replay) => replay.statesAt(step).find((s) => s.node === node);

/** Returns the first message of a node's queue and the nodes that it waits for, if it waits for one of the given reasons. */
function firstWait(node: string, step: number, replay: Replay, reasons: Reason[]) {
  const [first] = stateOf(node, step, replay)?.queue ?? [];
  const entry = first && replay.entries.get(first.id);
  const wait = first?.waits.find(({ reason }) => reasons.includes(reason));
  return entry && wait && { message: entryName(entry), others: list(wait.nodes) };
}

/** Explains the order of a message and a later one with its timestamp, once an earlier step has said why it is final. */
function tieReason(node: string, entry: Entry, step: number, replay: Replay): string | undefined {
  const isFinalElsewhere = replay.statesAt(step - 1).some((s) => s.final?.includes(entry.id));
  const finals = (replay.run.steps[step]?.events ?? []).flatMap((e) =>
    e.event === "final" && e.node === node && !e.late ? e.entry : [],
  );
  const tied = finals.find((other) => other.timestamp === entry.timestamp && other.author > entry.author);
  return isFinalElsewhere && tied ? words().reasons.tie(entryName(entry), entryName(tied)) : undefined;
}

/** Reports whether a node sends OK in a step. */
function answers(node: string, step: number, replay: Replay): boolean {
  const events = replay.run.steps[step]?.events ?? [];
  return events.some((e) => e.event === "send" && e.node === node && e.packet.type === "OK");
}

/** Says why a node has become a follower. */
function followerReason(node: string, step: number, replay: Replay): string {
  const { reasons } = words();
  const before = stateOf(node, step - 1, replay);
  const after = stateOf(node, step, replay);
  if (before?.status === "crashed") return reasons.restart;
  if (before && after && after.term > before.term) return reasons.higherTerm(node);
  if (before?.role === "observer") return reasons.becomesVoter;
  return before?.role === "leader" ? reasons.noMajority(node) : reasons.roles.follower;
}

/** Says what the receiver of an ACK still lacks. */
function ackReason(node: string, step: number, replay: Replay): string {
  const { reasons } = words();
  const gap = firstWait(node, step, replay, ["gap"]);
  if (gap) return reasons.lacksMessage(node, gap.message, gap.others);
  const ack = firstWait(node, step, replay, ["stored"]);
  return ack ? reasons.lacksAck(node, ack.message, ack.others) : (reasons.received.ACK ?? "");
}

/** Explains a timeout by the packet that it has caused, which is hidden. */
function timeoutReason(node: string, step: number, replay: Replay): string {
  const { reasons } = words();
  const events = replay.run.steps[step]?.events ?? [];
  const sent = events.find((e) => e.event === "send" && e.node === node && e.packet.layer !== "background");
  if (sent?.event !== "send") return reasons.suspect;
  const overdue = firstWait(node, step - 1, replay, ["clock", "stored"]);
  if (sent.packet.type === "SEAL" && overdue) return reasons.tooLong(node, overdue.others);
  return packetReason(sent.packet, true, replay);
}

/** Explains a suspicion, and why the highest node that is left tries to lead at once. */
function suspicionReason(step: number, replay: Replay): string {
  const { reasons } = words();
  const events = replay.run.steps[step]?.events ?? [];
  const node = events.find((e) => e.event === "role" && e.role === "pre-candidate")?.node;
  if (!node) return reasons.suspect;
  const higher = replay.run.nodes.slice(replay.run.nodes.indexOf(node) + 1);
  const suspects = stateOf(node, step, replay)?.suspects ?? [];
  const suspectsAllHigher = higher.length > 0 && higher.every((other) => suspects.includes(other));
  return suspectsAllHigher ? reasons.skipsOK(node) : reasons.suspect;
}

/** Names the nodes that have left or entered a node's view. */
function viewReason(node: string, step: number, view: string[], replay: Replay): string {
  const { reasons } = words();
  const before = stateOf(node, step - 1, replay)?.acks?.map((ack) => ack.node);
  if (!before) return reasons.view;
  const left = before.filter((member) => !view.includes(member));
  const entered = view.filter((member) => !before.includes(member));
  if (left.length > 0) return reasons.leftOut(list(left));
  return entered.length > 0 ? reasons.takenIn(list(entered)) : reasons.view;
}

/** Returns the reason for the most significant of a step's visible events. */
export function reason(events: RunEvent[], replay: Replay): string {
  const [main] = [...events].sort((a, b) => rank(a, replay) - rank(b, replay) || (a.node ?? "").localeCompare(b.node ?? ""));
  return main ? reasonFor(main, replay) : words().reasons.hidden;
}
