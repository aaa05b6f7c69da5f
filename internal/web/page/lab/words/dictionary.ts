// The lab's labels and sentences. Their translations are in internal/locale/translations, under keys that begin with "lab|".
import { explanations } from "./explanations";
import { tr } from "./translate";

/** The blanks for one or more nodes: their names, joined as in "n1 and n2", and their number. */
type Who = { Nodes: string; Count: number };
type WaitFacts = { nodes: string; leader?: string; need?: number; timestamp: number };

export type Dictionary = ReturnType<typeof dictionary>;

/** Returns the texts in the chosen language. */
export const dictionary = () => ({
  title: tr("Tertulia lab"),
  darkTheme: tr("Dark theme"),
  loading: tr("Running the scene…"),
  noSecret: tr(
    "This address lacks the lab's secret. Open the lab again from Tertulia's Settings, or use the whole address that “tertulia lab” printed.",
  ),
  serverGone: tr(
    "The lab's program has stopped. You can still step through a loaded run and save its scene. To go on, save the scene and open it in a new lab, from Tertulia's Settings or with “tertulia lab”.",
  ),
  refused: (cause: string) => tr("That did not work: {{.Cause}}", { Cause: cause }),
  discarded: tr("Your action replaced the steps that came after it. Undo brings them back."),
  close: tr("Close"),
  undo: tr("Undo"),
  lessons: tr("Lessons"),
  task: tr("Try it:"),
  showAnswer: tr("Show the answer"),
  hideAnswer: tr("Hide the answer"),
  breakIt: tr("Break it:"),
  ownRun: tr("Your own experiment"),
  ownTask: tr(
    "Write at any node, then step forward. Crash a node, split the network or hold a packet, and see what still becomes final.",
  ),
  dialogs: {
    newRun: tr("New run"),
    rules: tr("Switch a rule off"),
    partition: tr("Partition"),
    files: tr("Save and open"),
    scene: tr("Scene"),
    glossary: tr("Glossary"),
  },
  orderings: { lamport: tr("Lamport order"), leader: tr("Leader order"), both: tr("Both, side by side") },
  nodes: tr("Nodes"),
  ordering: tr("Order"),
  run: tr("Run"),
  allRules: tr("All rules on"),
  allRulesAbout: tr("The nodes follow the real protocol."),
  side: tr("Choose one side. These nodes will reach only each other."),
  split: tr("Split the network"),
  sceneText: tr("The scene's text, one command a line. The same text always gives the same run."),
  examples: tr("Commands:"),
  saveScene: tr("Save the scene"),
  saveSceneAbout: tr("A text file that replays this run exactly."),
  saveDiagram: tr("Save the diagram"),
  saveDiagramAbout: tr("An SVG picture of the run up to the current step."),
  saveLog: tr("Save a ShiViz log"),
  saveLogAbout: tr("The events with their vector clocks."),
  openScene: tr("Open a scene"),
  openSceneAbout: tr("A file that you saved or were given."),
  diagram: tr("Space-time diagram"),
  show: tr("Show"),
  groups: { chat: tr("Messages"), ack: tr("ACKs"), bully: tr("Bully"), raft: tr("Raft"), background: tr("Background") },
  packets: (sent: number, total: number) => tr("Packets: {{.Sent}} of {{.Total}}, plus background", { Sent: sent, Total: total }),
  now: tr("now"),
  linkEntry: tr("(link)"),
  relayed: tr("relayed"),
  held: tr("held"),
  moves: {
    start: tr("To the start"),
    back: tr("Step back"),
    play: tr("Play"),
    pause: tr("Pause"),
    forward: tr("Step forward"),
    end: tr("To the end"),
  },
  speed: tr("Speed"),
  step: tr("Step"),
  stepOf: (step: number, total: number) => tr("Step {{.Step}} of {{.Total}}", { Step: step, Total: total }),
  keys: { step: tr("step"), space: tr("Space"), play: tr("play") },
  quietStep: tr("No visible event happens in this step."),
  statuses: { running: tr("running"), frozen: tr("frozen"), crashed: tr("crashed") },
  roles: {
    "pre-candidate": tr("pre-candidate"),
    leader: tr("leader"),
    candidate: tr("candidate"),
    follower: tr("follower"),
    observer: tr("observer"),
  },
  clock: tr("clock"),
  textbook: tr("textbook"),
  term: tr("term"),
  acks: tr("ACKs"),
  arrived: tr("Arrived"),
  queue: tr("Hold-back queue"),
  final: tr("Final"),
  earlier: tr("Earlier messages"),
  textAt: (node: string) => tr("Message to write at {{.Node}}", { Node: node }),
  messageAt: (text: string, node: string) => tr("{{.Text}} at {{.Node}}", { Text: text, Node: node }),
  actions: {
    write: tr("Write"),
    crash: tr("Crash"),
    restart: tr("Restart"),
    freeze: tr("Freeze"),
    thaw: tr("Thaw"),
    heal: tr("Heal"),
    wait: tr("Wait a second"),
    hold: tr("Hold"),
    drop: tr("Drop"),
    deliver: tr("Deliver"),
  },
  marks: {
    crash: tr("✕ crash"),
    restart: tr("restart"),
    freeze: tr("❄ freeze"),
    thaw: tr("thaw"),
    timeout: tr("timeout"),
    cut: tr("cut off from"),
    mend: tr("reaches"),
    suspect: tr("suspects"),
    trust: tr("hears"),
    view: tr("view"),
  },
  inFlight: tr("Packets in flight"),
  noneInFlight: tr("No visible packet is in flight."),
  hidden: (count: number) => tr("{{.Count}} hidden", { Count: count }),
  sound: tr("No promise breaks in this run"),
  unsound: (name: string) => tr("This run breaks “{{.Name}}”: jump there", { Name: name }),
  promises: {
    U1: tr("same order"),
    U6: tr("final is final"),
    U8: tr("progress"),
    "L-3": tr("timestamp order"),
    "L-4": tr("nothing lost"),
    "L-6": tr("stored by all"),
    "P-6": tr("stable leader"),
  } as Record<string, string>,
  reasons: explanations(),
  holds: (position: number, node: string, text: string, author: string) =>
    tr("Position {{.Position}} at {{.Node}} is “{{.Text}}”, written by {{.Author}}.", {
      Position: position,
      Node: node,
      Text: text,
      Author: author,
    }),
  finding: tr("The checker found:"),
  promise: tr("It promises:"),
  stopped: tr("The run stops here. Step back to try something else."),
  why: tr("Why is this not final yet?"),
  whyHint: tr("Click a message in the diagram or on a node's card."),
  finalAt: (position: number) => tr("It is final here, at position {{.Position}}.", { Position: position }),
  late: tr(
    "It is late: by its timestamp and author it sorts earlier, but others had become final without it, and final messages never move.",
  ),
  lateMark: tr("late"),
  notArrived: tr("It has not arrived here."),
  notWritten: tr("It has not been written yet."),
  nodeDown: tr("This node has crashed, and decides nothing until it restarts."),
  nodeFrozen: tr("This node is frozen, and decides nothing until it thaws."),
  notQueued: tr("It is not in this node's queue. Links take no position."),
  readMore: tr("Read how the algorithms work"),
  rules: {
    stability: tr("Stability rule"),
    order: tr("Clock rule"),
    view: tr("View rule"),
    election: tr("Election rule"),
    majority: tr("Majority rule"),
    storage: tr("Storage rule"),
  },
  waits: {
    clock: (w: WaitFacts) =>
      tr("an ACK with clock {{.Timestamp}} or higher is missing from {{.Nodes}}, so an earlier message could still come.", {
        Timestamp: w.timestamp,
        Nodes: w.nodes,
      }),
    gap: (w: WaitFacts) => tr("ACKs from {{.Nodes}} mention messages that have not arrived here.", { Nodes: w.nodes }),
    stored: (w: WaitFacts) => tr("no ACK from {{.Nodes}} says that the message is stored there.", { Nodes: w.nodes }),
    behind: () => tr("a message that sorts earlier is still in the queue."),
    outside: () => tr("its author is outside the view, so a view member must link to it first."),
    "view-change": () => tr("ACKs are suspended until the voters agree on a new view."),
    "no-leader": () => tr("this node knows no working leader."),
    votes: (w: WaitFacts) =>
      tr("the candidate {{.Leader}} has no vote from {{.Nodes}}, and needs {{.Need}} more.", {
        Leader: w.leader,
        Nodes: w.nodes,
        Need: w.need,
      }),
    propose: (w: WaitFacts) => tr("the leader {{.Leader}} has not put the message into its log yet.", { Leader: w.leader }),
    replicate: (w: WaitFacts) =>
      tr("{{.Leader}} has no confirmation from {{.Nodes}} that the message is stored, and needs {{.Need}} more.", {
        Leader: w.leader,
        Nodes: w.nodes,
        Need: w.need,
      }),
    commit: (w: WaitFacts) =>
      tr("a majority has stored it, but the notice from {{.Leader}} has not arrived.", { Leader: w.leader }),
    "no-majority": (w: WaitFacts) =>
      tr("there is no majority without {{.Nodes}}, which this node cannot reach.", { Nodes: w.nodes }),
    stopped: () => tr("nothing is missing, but the run stopped before this node could make it final."),
    saving: () => tr("nothing is missing, and the node is writing to its disk."),
  },
  says: {
    start: tr("The nodes are ready. Creating the room has already advanced the clocks. Press Play, or → for one step."),
    end: tr("The scene ends here."),
    waited: tr("The waiting time has passed."),
    observers: (nodes: string) => tr("Only 1, 3 or 5 nodes vote, so {{.Nodes}} can neither vote nor lead.", { Nodes: nodes }),
    link: (who: Who) =>
      tr("The protocol at {{.Nodes}} writes an empty (link), which brings in messages from outside the view.", who),
    write: (who: Who, text: string, timestamp: number) =>
      tr("{{.Nodes}} writes {{.Text}} with timestamp {{.Timestamp}}.", { ...who, Text: text, Timestamp: timestamp }),
    final: (who: Who, text: string, position?: number) =>
      position
        ? tr("{{.Text}} becomes final at {{.Nodes}}, at position {{.Position}}.", { ...who, Text: text, Position: position })
        : tr("{{.Text}} becomes final at {{.Nodes}}.", { ...who, Text: text }),
    send: (who: Who, packet: string, from: string) =>
      tr("{{.From}} sends {{.Packet}} to {{.Nodes}}.", { ...who, From: from, Packet: packet }),
    receive: (who: Who, packet: string, from: string) =>
      tr("{{.Nodes}} receives {{.Packet}} from {{.From}}.", { ...who, Packet: packet, From: from }),
    hold: (who: Who, packet: string, from: string) =>
      tr("{{.Packet}} from {{.From}} to {{.Nodes}} is held.", { ...who, Packet: packet, From: from }),
    lose: (who: Who, packet: string, from: string) =>
      tr("{{.Packet}} from {{.From}} to {{.Nodes}} is lost.", { ...who, Packet: packet, From: from }),
    crash: (who: Who) => tr("{{.Nodes}} crashes.", who),
    restart: (who: Who) => tr("{{.Nodes}} restarts.", who),
    freeze: (who: Who) => tr("{{.Nodes}} freezes.", who),
    timeout: (who: Who) => tr("A timer runs out at {{.Nodes}}.", who),
    thaw: (who: Who) => tr("{{.Nodes}} thaws.", who),
    cut: (who: Who, peers: string) => tr("{{.Nodes}} can no longer reach {{.Peers}}.", { ...who, Peers: peers }),
    mend: (who: Who, peers: string) => tr("{{.Nodes}} can reach {{.Peers}} again.", { ...who, Peers: peers }),
    suspect: (who: Who, peers: string) => tr("{{.Nodes}} suspects that {{.Peers}} failed.", { ...who, Peers: peers }),
    trust: (who: Who, peers: string) => tr("{{.Nodes}} hears {{.Peers}} again.", { ...who, Peers: peers }),
    view: (who: Who, peers: string) => tr("At {{.Nodes}}, the view now consists of {{.Peers}}.", { ...who, Peers: peers }),
    role: (who: Who, role: string, term: number) =>
      tr("{{.Nodes}} takes the role of {{.Role}} in term {{.Term}}.", { ...who, Role: role, Term: term }),
    violation: (name: string) => tr("The promise “{{.Name}}” is broken.", { Name: name }),
  },
  bursts: {
    send: (count: number, type: string) => tr("{{.Count}} {{.Type}} packets are sent.", { Count: count, Type: type }),
    receive: (count: number, type: string) => tr("{{.Count}} {{.Type}} packets arrive.", { Count: count, Type: type }),
    lose: (count: number, type: string) => tr("{{.Count}} {{.Type}} packets are lost.", { Count: count, Type: type }),
  },
  legend: {
    event: tr(
      "An event, with the node's Lamport clock after it. The textbook's clock is in brackets where it differs. Time runs to the right, not to scale.",
    ),
    message: tr("A message with its timestamp, in its author's colour. It is not final yet."),
    final: tr("The message is final at this node."),
    arrow: tr("A packet, labelled where it is sent. A dashed one is in flight, and ✕ marks a lost one."),
    timeout: tr("The node has waited since its last event, and a timer has run out."),
    lane: tr("A node's line is thick while it leads, broken while it is crashed or frozen, and shaded during a partition."),
  },
  glossary: {
    [tr("Node, room")]: tr("A node is one computer. A room is the chat that the nodes share."),
    [tr("Scene, run")]: tr("A scene is a script of messages and faults. A run is what the real protocol does with it."),
    [tr("Clock, timestamp")]: tr(
      "A node's clock is the highest timestamp that it has stored; a new message gets one more. Clocks do not start at 0, because creating the room used the first timestamps. The textbook also adds one for each message received; the lab counts that clock too, without ACKs.",
    ),
    [tr("Hold-back queue, final")]: tr(
      "A message that has arrived waits in the queue until its position can no longer change. Then it is final; textbooks say “delivered”.",
    ),
    [tr("Lamport order, leader order")]: tr(
      "Either every node sorts by timestamp and author, or one leader numbers the messages in its log.",
    ),
    [tr("View")]: tr("The nodes whose ACKs count in the Lamport order. A card lists the latest ACK of each."),
    [tr("(link)")]: tr("An entry that the protocol writes, usually to bring in a message from outside the view."),
    [tr("Voter, observer")]: tr(
      "One, three or five nodes vote on leaders and views, and more than half of them are a majority. The others observe, and cannot lead even if their number is higher.",
    ),
    [tr("Leader, candidate, follower")]: tr(
      "Bully chooses a candidate, Raft's vote makes it the leader, and the other voters follow. In the Lamport order, the leader only coordinates changes of view and voters.",
    ),
    [tr("Pre-candidate")]: tr("A node that asks in a trial vote whether it could win, before it starts a new term."),
    [tr("Term")]: tr("The number of an election. A term has at most one leader."),
    [tr("Crash, freeze, suspect")]: tr(
      "A crashed node keeps only its disk. A frozen node pauses until it thaws. The others suspect a node that they no longer hear.",
    ),
    [tr("Partition, heal, relayed")]: tr(
      "A partition cuts the links between two sides, and healing restores them. Packets already in flight still arrive. A relayed packet takes a detour through a third node.",
    ),
    [tr("Late")]: tr("A message that missed its place in the timestamp order, usually because its author was cut off."),
    [tr("Raft")]: tr("A consensus algorithm: a majority elects a leader and stores its log, the list of its decisions."),
    [tr("Keys N, P")]: tr("They move the focus to the nodes, and to the packets in flight."),
    [tr("Promise")]: tr(
      "A property that must always hold; textbooks say “invariant”. The simulator checks the promises throughout a run.",
    ),
    [tr("MESSAGE, ACK")]: tr(
      "A MESSAGE carries a chat message, and is labelled with its text. An ACK (acknowledgement) states the sender's clock and what it has stored; its label omits messages that are final in the whole view.",
    ),
    [tr("FETCH, FETCHED")]: tr("A request for missing messages, and its answer."),
    [tr("ELECTION, OK, COORDINATOR, ALIVE")]: tr(
      "Bully: a call to higher nodes, their answer, the winner's announcement, and the reply that a leader still works.",
    ),
    [tr("PREVOTE, VOTE, APPEND")]: tr(
      "Raft: a trial vote, the real vote, and the leader's log entries. Answers end in -OK or -NO.",
    ),
    [tr("HANDOVER, FEED, SNAPSHOT")]: tr(
      "The leader passes on its role; agreed entries go to observers; a summary of the log goes to a node that is far behind.",
    ),
    [tr("SEAL, CUT")]: tr("A view change: the members stop acknowledging, and then store the old view's last messages."),
    [tr("HEARTBEAT, PING, PROBE")]: tr(
      "Signs of life, and checks for them. HEARTBEATs are simulated only when their content changes.",
    ),
    [tr("REPEAT, RELAY")]: tr(
      "A REPEAT says the same as an earlier packet, and is held or dropped with it. A RELAY asks a node to pass a packet on.",
    ),
    [tr("STATUS, DIGEST, HAVE, OTHER")]: tr(
      "Nodes compare their state and what they have stored. OTHER is any remaining packet.",
    ),
  },
});
