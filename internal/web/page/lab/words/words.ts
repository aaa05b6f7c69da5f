// Turns the run's data into labels and sentences.
import type { Entry, Packet, RunEvent } from "../model/types";
import { dictionary } from "./dictionary";
import { language, perLanguage } from "./translate";

export const words = perLanguage(dictionary);
const listFormat = perLanguage(({ tag }) => new Intl.ListFormat(tag));
export const list = (items: string[] = []) => listFormat().format(items);

export function duration(ms: number, digits = 3): string {
  const text = ms < 1000 ? `${Number(ms.toFixed(1))} ms` : `${Number((ms / 1000).toFixed(digits))} s`;
  return text.replace(".", language().decimalMark);
}

/** Cuts out the middle of a long text, because similar messages often differ at the end. */
export function shorten(text: string, length = 14): string {
  const characters = [...text];
  return characters.length > length ? `${characters.slice(0, length - 6).join("")}…${characters.slice(-5).join("")}` : text;
}

/** Names an invariant in words. One that no lesson can break keeps its code from the protocol. */
export const promiseName = (invariant: string) => words().promises[invariant] ?? invariant;

export const entryName = (entry: Entry) => shorten(entry.text ?? words().linkEntry);

/** Names the last three entries, and counts the others. */
const entryNames = (entries: Entry[]) =>
  entries.slice(-3).map(entryName).join(", ") + (entries.length > 3 ? ` +${entries.length - 3}` : "");

export function packetName({ type, entries = [], stored, clock, relayed }: Packet): string {
  const content = entryNames(entries);
  const name = type === "MESSAGE" && content ? content : `${type} ${content || clock || ""}`.trim();
  if (stored) return `${name} [${entryNames(stored)}]`;
  return relayed ? `${name} (${words().relayed})` : name;
}

/** Describes an event. For a packet, the nodes are its receivers; otherwise they are all nodes with such an event. */
function sentence(e: RunEvent, nodes: string[]): string {
  const { says, roles } = words();
  const who = { Nodes: list(nodes), Count: nodes.length };
  switch (e.event) {
    case "start":
      return e.peers ? `${says.start} ${says.observers(list(e.peers))}` : says.start;
    case "waited":
    case "end":
      return says[e.event];
    case "timeout":
    case "crash":
    case "restart":
    case "freeze":
    case "thaw":
      return says[e.event](who);
    case "write":
      return e.entry.text ? says.write(who, entryName(e.entry), e.entry.timestamp) : says.link(who);
    case "final":
      return says.final(who, entryName(e.entry), e.position);
    case "send":
    case "receive":
    case "hold":
    case "lose":
      return says[e.event](who, packetName(e.packet), e.packet.from);
    case "cut":
    case "mend":
    case "suspect":
    case "trust":
    case "view":
      return says[e.event](who, list(e.peers));
    case "role":
      return says.role(who, roles[e.role], e.term ?? 0);
    case "violation":
      return says.violation(promiseName(e.invariant));
  }
}

const maxListedPackets = 6;

/** Finds the protocol packets that are too many to list, and maps each of their events to a sentence that counts them. */
function burstsIn(events: RunEvent[]): Map<RunEvent, string> {
  const bursts = new Map<RunEvent, string>();
  for (const e of events) {
    if (bursts.has(e) || !("packet" in e) || e.event === "hold" || e.packet.entries) continue;
    const burst = events.filter((other) => other.event === e.event && other.packet.type === e.packet.type);
    if (burst.length <= maxListedPackets) continue;
    for (const other of burst) bursts.set(other, words().bursts[e.event](burst.length, e.packet.type));
  }
  return bursts;
}

/** Describes the events of a step. Events that differ only in their node or receiver share a sentence. */
export function caption(events: RunEvent[]): string {
  const bursts = burstsIn(events);
  const alike = new Map<string, { event: RunEvent; nodes: Set<string> }>();
  // The final events come in the order of their positions, after the events that caused them.
  const rank = (e: RunEvent) => (e.event === "violation" ? Number.MAX_VALUE : e.event === "final" ? (e.position ?? 0) : 0);
  for (const event of [...events].sort((a, b) => rank(a) - rank(b))) {
    const key = bursts.get(event) ?? sentence(event, []);
    const group = alike.get(key) ?? { event, nodes: new Set() };
    group.nodes.add("packet" in event ? event.packet.to : (event.node ?? ""));
    alike.set(key, group);
  }
  return [...alike.values()].map(({ event, nodes }) => bursts.get(event) ?? sentence(event, [...nodes].sort())).join(" ");
}
