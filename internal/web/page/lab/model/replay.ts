// Indexes recorded runs, so that the page can show any step without asking the server.
import { TextbookClocks } from "./textbook";
import { withTimeouts } from "./timeouts";
import type { Entry, Layer, NodeState, Packet, Run, RunEvent, Violation } from "./types";

/** A group of packets that can be hidden. The groups are the layers, with ACKs separated from the chat layer. */
export type Group = Layer | "ack";
export type Shown = Record<Group, boolean>;
export const groups: Group[] = ["chat", "ack", "bully", "raft", "background"];
export const groupOf = (packet: Packet): Group => (packet.type === "ACK" ? "ack" : packet.layer);

/** The steps at which a packet was sent, held, and received or lost. Infinity means never. */
export type Flight = { packet: Packet; sent: number; held: number; ended: number };

export class Replay {
  readonly entries = new Map<string, Entry & { step: number }>();
  readonly flights = new Map<number, Flight>();
  readonly late = new Set<string>();
  readonly violations: Violation[] = [];
  readonly textbook: TextbookClocks;
  /** Whether leaders and terms play a part. In a Lamport run without faults, they would only distract. */
  readonly involvesLeader: boolean;
  /** The IDs of the packets that are shown even if their layer is hidden, because they made a message final. */
  private readonly decisive = new Set<number>();
  /** For each leader, the APPEND-OKs since its last APPEND. A larger majority needs several of them. */
  private readonly confirmations = new Map<string | undefined, number[]>();
  /** The state of every node after each step. */
  private readonly states: NodeState[][] = [];

  constructor(readonly run: Run) {
    const latest = new Map<string, NodeState>();
    for (const step of run.steps) {
      for (const state of step.states ?? []) latest.set(state.node, state);
      this.states.push(run.nodes.flatMap((node) => latest.get(node) ?? []));
      for (const event of step.events ?? []) this.index(event);
      this.findDecisive(step.events ?? []);
    }
    const events = run.steps.flatMap((step) => step.events ?? []);
    const concernsLeader = (e: RunEvent) =>
      e.event === "role" || e.event === "view" || ("packet" in e && e.packet.layer === "bully");
    this.involvesLeader = run.ordering === "leader" || events.some(concernsLeader);
    this.textbook = new TextbookClocks(run);
  }

  private findDecisive(events: RunEvent[]) {
    const lastReceived = new Map<string | undefined, Packet>();
    for (const e of events) {
      if (e.event === "receive" && e.packet.layer !== "background") lastReceived.set(e.node, e.packet);
      const cause = e.event === "final" && lastReceived.get(e.node);
      if (cause && cause.layer === "raft") this.decisive.add(cause.id);
      if (e.event === "send" && e.packet.type === "APPEND") this.confirmations.set(e.node, []);
      if (e.event === "receive" && e.packet.type === "APPEND-OK") this.confirmations.get(e.node)?.push(e.packet.id);
      if (cause && cause.type === "APPEND-OK") for (const id of this.confirmations.get(e.node) ?? []) this.decisive.add(id);
    }
  }

  shows = (packet: Packet, shown: Shown) => shown[groupOf(packet)] || this.decisive.has(packet.id);

  private index(e: RunEvent) {
    if (e.event === "write") this.entries.set(e.entry.id, { ...e.entry, step: e.step });
    if (e.event === "final" && e.late) this.late.add(e.entry.id);
    if (e.event === "violation") this.violations.push(e);
    if (!("packet" in e)) return;
    const flight = this.flights.get(e.packet.id);
    if (flight) flight[e.event === "hold" ? "held" : "ended"] = e.step;
    else if (e.event === "send")
      this.flights.set(e.packet.id, { packet: e.packet, sent: e.step, held: Infinity, ended: Infinity });
  }

  timeAt = (step: number) => this.run.steps[step]?.time ?? 0;
  statesAt = (step: number) => this.states[step] ?? [];
  sentBy = (step: number) => [...this.flights.values()].filter((flight) => flight.sent <= step);
  violationsBy = (step: number) => this.violations.filter((violation) => violation.step <= step);
  /** Returns the CSS class that gives a node and its messages their colour. */
  colour = (node: string) => `c${this.run.nodes.indexOf(node)}`;

  eventsAt(step: number, shown: Shown): RunEvent[] {
    return (this.run.steps[step]?.events ?? []).filter((e) => !("packet" in e) || this.shows(e.packet, shown));
  }

  /** Reports whether a step has a visible event or changes a final list. */
  isVisible(step: number, shown: Shown): boolean {
    const finals = (at: number) => JSON.stringify(this.statesAt(at).map((state) => state.final));
    return this.eventsAt(step, shown).length > 0 || finals(step) !== finals(step - 1);
  }

  /** Suggests the first letter that no message up to a step has used. */
  nextLetter(step: number): string {
    const used = [...this.entries.values()].filter((entry) => entry.text && entry.step <= step).map((entry) => entry.text);
    return [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"].find((letter) => !used.includes(letter)) ?? `M${used.length + 1}`;
  }
}

/** A position in one run. The run has moved if the previous moment had it at an earlier step. */
export type Position = { replay: Replay; step: number; moved: boolean };
/** A place for the cursor, with one position for each run. */
export type Moment = Position[];

/** Merges runs by time. Steps with the same time and the same line of the scene share a moment. */
export function momentsOf(runs: Run[]): Moment[] {
  const moments: Moment[] = [];
  const next = ({ replay, step }: Position) => replay.run.steps[step + 1];
  let moment = runs.map((run) => ({ replay: new Replay(withTimeouts(run)), step: 0, moved: true }));
  for (;;) {
    moments.push(moment);
    const [first] = moment.flatMap((at) => next(at) ?? []).sort((a, b) => a.time - b.time || a.line - b.line);
    if (!first) return moments;
    moment = moment.map((at) => {
      const moved = next(at)?.time === first.time && next(at)?.line === first.line;
      return { ...at, step: at.step + Number(moved), moved };
    });
  }
}
