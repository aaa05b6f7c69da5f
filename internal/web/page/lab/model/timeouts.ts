// Adds to a run the moments at which a node's timer ran out. The simulator records only what the node then did.
import type { Run, RunEvent } from "./types";

/** Packets that a node sends after a short delay or at intervals. Those timers explain nothing. */
const routinePackets = ["ACK", "APPEND", "APPEND-OK", "FEED"];

/** Reports whether a node that begins a step with this event has given up waiting for something. */
function followsTimeout(e: RunEvent): boolean {
  if (e.event === "send") return e.packet.layer !== "background" && !routinePackets.includes(e.packet.type);
  return e.event === "suspect" || e.event === "role";
}

export function withTimeouts(run: Run): Run {
  const lastActive = new Map<string, number>();
  const steps = run.steps.map((step) => {
    const events = (step.events ?? []).flatMap((e): RunEvent[] => {
      if (!e.node) return [e];
      const wasIdle = step.time > (lastActive.get(e.node) ?? 0);
      const isRoutineSend = e.event === "send" && !followsTimeout(e);
      if (!isRoutineSend) lastActive.set(e.node, step.time);
      return wasIdle && followsTimeout(e) ? [{ event: "timeout", step: e.step, node: e.node }, e] : [e];
    });
    return { ...step, events };
  });
  return { ...run, steps };
}
