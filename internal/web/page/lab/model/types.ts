// The JSON that the server sends. The Go packages internal/lab and internal/lab/timeline document the fields.

/** An English text, to be translated with tr. */
type Text = string;
export type Ordering = "lamport" | "leader";
export type Layer = "chat" | "bully" | "raft" | "background";
export type Role = "leader" | "candidate" | "pre-candidate" | "follower" | "observer";

export type Lesson = { name: string; rule: string; title: Text; question: Text; task: Text; answer: Text; scene: string };
export type Rule = { name: string; ordering?: Ordering; title: Text; about: Text };
export type Catalog = { lessons: Lesson[]; rules: Rule[]; invariants: Record<string, Text> };
export type Limits = { minNodes: number; maxNodes: number; sceneSize: number; text: number };
export type Start = { catalog: Catalog; lesson: string; scene: string; limits: Limits };

export type Result = { scene: string; runs: Run[]; step: number };
export type Run = { nodes: string[]; ordering: Ordering; rule?: string; steps: Step[]; stopped?: boolean };
export type Step = { time: number; line: number; events?: RunEvent[]; states?: NodeState[] };
export type Entry = { id: string; author: string; timestamp: number; text?: string };
export type Divergence = { position: number; nodes: [string, string]; entries: [Entry, Entry] };
export type Violation = Extract<RunEvent, { event: "violation" }>;

export type RunEvent = { step: number; node?: string; clock?: number } & (
  | { event: "waited" | "end" | "crash" | "restart" | "freeze" | "thaw" }
  | { event: "timeout" } // added by the page
  | { event: "write"; entry: Entry }
  | { event: "final"; entry: Entry; position?: number; late?: boolean }
  | { event: "send" | "receive" | "hold" | "lose"; packet: Packet }
  | { event: "start" | "cut" | "mend" | "suspect" | "trust" | "view"; peers?: string[] }
  | { event: "role"; role: Role; term?: number }
  | { event: "violation"; invariant: string; detail: string; divergence?: Divergence }
);

export type Packet = {
  id: number;
  from: string;
  to: string;
  type: string;
  layer: Layer;
  entries?: Entry[];
  stored?: Entry[];
  clock?: number;
  term?: number;
  relayed?: boolean;
  fixed?: boolean;
};

export type NodeState = {
  node: string;
  status: "running" | "frozen" | "crashed";
  clock: number;
  role?: Role;
  term: number;
  leader?: string;
  cut?: string[];
  suspects?: string[];
  acks?: { node: string; clock: number }[];
  arrived?: string[];
  queue?: { id: string; waits: Wait[] }[];
  final?: string[];
};

type LamportReason = "clock" | "gap" | "stored" | "behind" | "outside" | "view-change";
type LeaderReason = "no-leader" | "votes" | "propose" | "replicate" | "commit";
export type Reason = LamportReason | LeaderReason | "no-majority" | "saving" | "stopped";
export type Wait = { reason: Reason; nodes?: string[]; leader?: string; need?: number };

export type Action =
  | { do: "write"; nodes: [string]; text: string }
  | { do: "crash" | "restart" | "freeze" | "thaw" | "partition"; nodes: string[] }
  | { do: "hold" | "drop" | "deliver"; packet: number }
  | { do: "heal" | "wait" };
