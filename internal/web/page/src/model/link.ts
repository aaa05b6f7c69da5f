// Connects, signs in and reconnects. It uses the node in the page's URL (`own`), and fails over to other members that serve
// the room.
import { randomBytes } from "@noble/hashes/utils.js";
import { answered, line, setLine } from "../net/calls";
import { Channel, Full, MemberOff, nodeBeatMs, patientMs, type Route, sleep, WrongKey } from "../net/channel";
import { type Code, onLocalNetwork, parseCode } from "../net/code";
import type { Door, Entered, Frame, Refusal, Server } from "../protocol";
import { addWords, lang, t } from "../words";
import { addressAt, carriedDoor, choosePerson, formerServers } from "./carry";
import { endChoice } from "./choice";
import { dropCode, keepCode, nextCode } from "./codes";
import { eraseTexts } from "./compose";
import { expireOffline } from "./expiry";
import { miss } from "./missed";
import { notifying, showNotification } from "./notify";
import { allTaken, dropAll, flush, loadOutbox, sending, settle, stopResending, unsent } from "./outbox";
import { isKnownRemoval, noteRemovals } from "./removals";
import { hasRestored } from "./revisions";
import { common, saved, savedInTab } from "./saved";
import { reason, standalone, state, toast, touch, update } from "./state";
import { inheritPerson } from "./successor";
import { applyView, expectOtherServer, setHead } from "./view";

/** After this long without data, the page fails over if it has another server, and a projector hides its QR code. */
const silentMs = 3300;
/** The head start that the most recently used server gets when reconnecting. */
const headStartMs = 400;
/** The minimum gap between sign-ins at different servers, because each may add a system message to the room. */
const enterGapMs = 700;
/** How long an open conversation shows only "connecting" before it shows the connection error. */
const quietMs = 3000;
/** How long the page uses a fallback server before it navigates to that server's URL. Tests override it. */
const moveMs = () => common.get<number>("moveMs") ?? 15_000;
/** The longest failover, from the last data received, after which a user at the end of the list gets no unread divider. */
const watchingMs = 10_000;
const maxRetryMs = 4000;
const maxOthers = 8;
/** How long one group of fallback servers is tried. */
const turnMs = 10_000;

let secret: string;
let own: Route;
let last: Server;
/** One controller per server, to abort its channel and its retries. */
let running: AbortController[] = [];
let nextEnter = 0;
/** When the last connection delivered its last data, if the user had read everything by then. Otherwise 0. */
let watchedUntil = 0;
let warned = false;
/** The page is signing in with a key that it has just received. */
let continuing = false;
/** The name that the user asked for, until a node accepts it. */
let wanted: string | undefined;
/** The name for which the user has been offered to continue as somebody else. Entering it again joins as a new person. */
let doubtedName: string | undefined;
/** The position in the list of fallback servers from which they are tried, if there are too many to try at once. */
let firstOther = 0;
/** Whether the owner has allowed the search in other networks, when entering a link code. */
let wantsInternet = false;
/** Reports to the rename dialog whether the wanted name was accepted. */
let answerName: ((refusal?: Refusal) => void) | undefined;
/** Each fallback server's reply since the last sign-in, by `idOf`: why the access code expired, or "" if it is valid. */
const verdicts = new Map<string, string>();
/** The limit that each server has reported at the last attempt, by `idOf`. */
const limits = new Map<string, string>();

export function start(code: Code): void {
  secret = code.secret;
  own = last = { origin: location.origin, key: code.key, host: "" };
  const door = common.get<Door>(`door/${secret}`) ?? carriedDoor(secret);
  if (door) {
    common.set(`door/${secret}`, door);
    useDoor(door);
  }
  if (door && saved.get("entered")) {
    // Let a returning user write before any node has responded.
    update({ stage: "in", name: saved.get("name") ?? "" });
    setHead({ room: door.roomId ?? saved.get("room"), title: door.room });
    update({ seeksEnd: unsent().some((item) => !item.taken) });
  }
  const wake = () => {
    if (document.hidden) rest();
    else if (state.stage !== "name" && (!line || Date.now() - line.channel.heard > silentMs + line.channel.beatMs - nodeBeatMs))
      connect();
  };
  document.addEventListener("visibilitychange", wake);
  addEventListener("pageshow", (event) => event.persisted && wake());
  addEventListener("pagehide", stop);
  addEventListener("online", wake);
  addEventListener("storage", ({ key, newValue }) => {
    if (key === `${saved.prefix}seed` && !newValue) location.reload(); // another tab has forgotten the person
  });
  connect();
}

/** Signs in, or signs in again under a new name. If already connected, it resolves to the node's error, if any. */
export function enterAs(name: string, internet = false): Promise<Refusal | undefined> {
  wanted = name;
  wantsInternet = internet;
  const answer = new Promise<Refusal | undefined>((resolve) => {
    answerName = line && resolve;
    if (!line) resolve(undefined);
  });
  update({ notice: undefined, holder: undefined });
  connect();
  return answer;
}

/** Asks to continue as the person called `name`. The claim is stored, because a phone may unload a page in the background. */
export function claim(name: string): void {
  saved.set("claim", name);
  wanted = undefined;
  update({ stage: "opening", notice: undefined, holder: undefined });
  connect();
}

/** Gives up the claim and asks for a name again. */
export function cancelClaim(): void {
  stop();
  saved.set("claim");
  update({ stage: "name", notice: undefined, claimNumber: undefined });
}

/** Takes over the identity that a confirmed claim has delivered, and signs in with it. */
function continueAs({ seed, name, read, proof }: NonNullable<Frame["continued"]>) {
  continuing = state.stage !== "in";
  saved.set("seed", seed);
  saved.set("proof", proof);
  saved.set("read", read);
  saved.set("name", name ?? saved.get("claim"));
  wanted = undefined;
  saved.set("claim");
  update({ stage: "opening", notice: undefined, claimNumber: undefined, awaitsKey: undefined });
  connect();
}

/**
 * Erases the user's identity and asks for a new name. The server list is kept for the next user. A page cannot erase the
 * storage of another origin, so it names the origins that have a copy of the identity.
 */
export function forget(): void {
  stop();
  dropAll();
  endChoice();
  setHead({});
  const servers = saved.get("others");
  const copies = new Set(formerServers().flatMap(({ origin }) => (origin === own.origin ? [] : origin.replace(/^\w+:../, ""))));
  const notice = copies.size > 0 ? t("WebRemembered", { Address: [...copies].join(", ") }) : undefined;
  saved.clear();
  savedInTab.clear();
  saved.set("others", servers);
  wanted = undefined;
  update({
    stage: "name",
    name: "",
    notice,
    expired: undefined,
    declined: undefined,
    signedOut: undefined,
    discardedUnsent: undefined,
    read: undefined,
    news: [],
  });
}

const atEnd = () => !document.hidden && !state.at;

function stop() {
  if (line) watchedUntil = state.online && atEnd() && !state.head.unread ? line.channel.heard : 0;
  for (const controller of running.splice(0)) controller.abort();
  setLine(undefined);
  update({ online: false });
}

/** Disconnects a hidden page on a phone, unless it is sending or notifications are enabled. */
function rest() {
  if (document.hidden && touch && !notifying() && !sending()) stop();
}

/** Identifies a server. Several members can share the origin of a mailbox. */
const idOf = (server: Server) => `${server.origin}/${server.key}`;

/** Returns the mailbox at which a visitor could continue from anywhere, unless the page is at a mailbox already. */
export function anywhere(): Server | undefined {
  const mailboxes = saved.get<Server[]>("others")?.filter((server) => server.mailbox) ?? [];
  return standalone || mailboxes.some((server) => server.origin === own.origin) ? undefined : mailboxes[0];
}

/** Navigates to another server as the same person, once the node has taken all that was written here. */
export function moveTo(server: Server): void {
  if (allTaken()) location.assign(addressAt(server, secret, own));
  else toast(t("PageOffline"));
}

/** Stores the fallback servers. The first time that the page is at a mailbox, it tells the user how to keep the page at hand. */
function keepOthers(servers: Server[], mailboxAway?: boolean) {
  const listed = last === own || servers.some((server) => idOf(server) === idOf(last));
  saved.set("others", [...(listed ? [] : [last]), ...servers]);
  update({ mailboxAway });
  if (saved.get("toldAnywhere") || standalone || !touch || anywhere() || !servers.some((server) => server.mailbox)) return;
  saved.set("toldAnywhere", true);
  toast(t("AnywhereHome"));
}

/** Returns the fallback servers. They include those that the page has moved from, which may be offline and so not listed. */
function others(): Route[] {
  const usable = (server: Server) =>
    idOf(server) !== idOf(own) && (own.origin.startsWith("http:") || server.origin.startsWith("https:"));
  const all = state.door ? (saved.get<Server[]>("others") ?? []).filter(usable) : [];
  const first = all.length > maxOthers ? firstOther % all.length : 0;
  const listed = [...all.slice(first), ...all.slice(0, first)].slice(0, maxOthers);
  const former = state.door ? formerServers().filter((server) => usable(server) && !listed.map(idOf).includes(idOf(server))) : [];
  return [...listed, ...former].map((server) => ({ ...server, room: server.mailbox ? state.door?.roomId : undefined }));
}

function connect(pauseMs = 0) {
  stop();
  if (state.stage === "ended") return;
  nextEnter = 0;
  limits.clear();
  // A claim stays at one node, because that node holds the confirmed key until the page returns.
  running = (saved.get("claim") ? [own] : [own, ...others()]).map((server) => {
    const controller = new AbortController();
    void keepTrying(server, controller.signal, pauseMs + (idOf(server) === idOf(last) ? 0 : headStartMs));
    return controller;
  });
  if ((saved.get<Server[]>("others")?.length ?? 0) > maxOthers) void tryFurtherServers(running[0]);
}

/** Moves on to the next fallback servers, unless the attempt has ended or a server has answered by then. */
async function tryFurtherServers(attempt?: AbortController) {
  await sleep(turnMs);
  if (!attempt || attempt.signal.aborted || line || state.stage !== "in") return;
  firstOther += maxOthers;
  connect();
}

async function keepTrying(server: Route, signal: AbortSignal, pauseMs: number) {
  if (pauseMs) await sleep(pauseMs);
  const since = Date.now();
  for (let failures = 0; !signal.aborted; failures++) {
    expireOffline();
    const channel = new Channel(server, signal, () => (others().length > 0 || state.stage === "wall" ? silentMs : patientMs));
    const began = Date.now();
    let notice: string;
    let silent = false;
    let full = false;
    try {
      const refusal = await visit(channel, signal);
      if (refusal && refused(refusal, server)) return;
      notice = refusal ? reason(refusal) : "";
    } catch (error) {
      full = error instanceof Full;
      silent = !full;
      notice = await explain(error);
    } finally {
      channel.close();
      // Pause before reconnecting if the connection failed right after it opened.
      if (line?.channel === channel || (state.stage === "wall" && state.online && !signal.aborted))
        connect(Date.now() - began < nodeBeatMs ? nodeBeatMs / 2 : 0);
    }
    if (signal.aborted) return;
    if (full) limits.set(idOf(server), notice);
    else limits.delete(idOf(server));
    if (silent) notice = [...limits.values()][0] ?? notice; // a server that answers with a limit explains more
    if (server === own && (full || Date.now() - since > quietMs || state.stage !== "in")) {
      const expired = (silent && verdicts.get(idOf(last))) || undefined;
      const isUnknown = silent && isRejectedByAll();
      if (expired && switchCode({ hasEnded: true })) return;
      if (isUnknown) notice = hostOff();
      update({ notice: expired ?? notice, expired });
      if (isUnknown && switchCode({ hasEnded: false })) return;
    }
    await sleep(Math.min(250 * 2 ** failures, maxRetryMs) * (0.75 + Math.random() / 2));
  }
}

/**
 * Reconnects with another code that has worked at this origin, and reports whether there is one. The page does not reload,
 * because the node at this origin may be off.
 */
function switchCode({ hasEnded }: { hasEnded: boolean }): boolean {
  const fragment = nextCode() ?? "";
  const code = parseCode(fragment);
  if (!code) return false;
  if (hasEnded) dropCode();
  history.replaceState(history.state, "", fragment);
  secret = code.secret;
  own.key = code.key;
  verdicts.clear();
  connect();
  return true;
}

/** Returns the text for a connection that has failed. */
async function explain(error: unknown): Promise<string> {
  if (error instanceof Full) return error.message;
  if (error instanceof WrongKey) return t("PageWrongKey");
  // A mailbox takes a while to notice that a member is gone, and forwards to nobody meanwhile.
  if (error instanceof MemberOff || (await ownMailboxAnswers())) return memberOff();
  return last.mailbox && last.origin !== own.origin ? t("AnywhereAway") : noAnswer();
}

function memberOff(): string {
  return others().length > 0 ? t("AnywhereAllOff") : hostOff();
}

function hostOff(): string {
  const host = state.door?.host;
  return host ? t("AnywhereHostOff", { Name: host }) : t("AnywhereNobody");
}

/** Reports whether the page's own address is a mailbox that can be reached. */
async function ownMailboxAnswers(): Promise<boolean> {
  if (!state.door || state.door.page) return false;
  const abort = new AbortController();
  setTimeout(() => abort.abort(), quietMs);
  return fetch("icon.png", { method: "HEAD", cache: "no-store", signal: abort.signal }).then(
    (response) => response.ok,
    () => false,
  );
}

/** Returns the error text for an unreachable node. Advice about the Wi-Fi helps only on a local network. */
function noAnswer(): string {
  if (/^(localhost|127(\.\d+){3}|\[::1\])$/.test(location.hostname)) return t("PageNotRunning");
  const hall = own.mailbox ? ` ${t("HallScan")}` : "";
  const isMember = state.door ? !own.mailbox : location.protocol === "http:";
  return (onLocalNetwork && isMember ? t("PageNoAnswer") : t("AnywhereOffline", { Address: location.hostname })) + hall;
}

/**
 * Reports whether all responding fallback servers rejected the access code. The code may still be valid, because a
 * server also rejects a code of which it has never heard.
 */
function isRejectedByAll(): boolean {
  const all = [...verdicts.values()];
  return all.length > 0 && all.every(Boolean);
}

/** Opens a channel and handles its frames until it ends. Returns the node's reason for ending it. */
async function visit(channel: Channel, signal: AbortSignal): Promise<Refusal | undefined> {
  await channel.open();
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone ?? "";
  const noTrailers = !navigator.vendor.startsWith("Apple");
  channel.send({ secret, lang, zone, offset: -new Date().getTimezoneOffset(), fastBeats: true, slowBeats: true, noTrailers });
  let host = channel.server.host;
  let changed = false;
  for (;;) {
    const frame = (await channel.next()) as Frame;
    if (frame.ended) return frame.ended;
    if (frame.now) update({ skew: frame.now - Date.now() });
    if (frame.door) {
      host = frame.door.host ?? host;
      await knock(channel, frame.door);
    } else if (frame.waiting) {
      const { declined, awaitsKey } = frame;
      keepName();
      if (channel.server === own || state.stage !== "in")
        update({ stage: "waiting", notice: frame.waiting, declined, awaitsKey, name: saved.get("name") ?? "" });
    } else if (frame.entered) {
      for (const controller of running) if (controller.signal !== signal) controller.abort();
      changed = channel.server.key !== last.key;
      enter(channel, frame.entered, host);
    } else if (frame.view) {
      if (changed) expectOtherServer();
      applyView(frame.view);
      if (changed) toast(t("PageThrough", { Name: state.head.host || host }));
      changed = false;
    } else if (frame.wall) update({ stage: "wall", wall: frame.wall, online: true });
    else if (frame.claimNumber)
      update({ stage: "waiting", notice: undefined, claimNumber: frame.claimNumber, awaitsKey: undefined });
    else if (frame.continued) continueAs(frame.continued);
    else if (frame.refused && frame.missed) miss(frame.missed.room, frame.missed.card, reason(frame.refused));
    else if (frame.refused) toast(reason(frame.refused));
    else if (frame.answer) answered(frame.answer);
    else if (frame.beatMs) channel.beatMs = frame.beatMs;
    else if (frame.stale) update({ membersVersion: state.membersVersion + 1 });
    else if (frame.notify) void showNotification(frame.notify);
    else if (frame.others) {
      keepOthers(frame.others.servers ?? [], frame.others.mailboxAway);
      noteRemovals(frame.others.removals);
      if (state.online) settle();
      flush();
    } else rest();
  }
}

function useDoor(door: Door) {
  if (!door.page) Object.assign(own, { mailbox: true, room: door.roomId }); // only a forwarded greeting has no page
  choosePerson(secret, door.projector ? "projector" : (door.roomId ?? own.key));
  if (!door.projector) inheritPerson(door);
  loadOutbox();
  addWords(door.words);
  update({ door });
}

/** Responds to the node's Door greeting with Enter, or first asks the user for a name. */
async function knock(channel: Channel, door: Door) {
  if (channel.server === own) {
    common.set(`door/${secret}`, door);
    const continues = (newer?: Door, older?: Door) => newer?.continues?.includes(older?.roomId ?? "");
    if (continues(door, state.door) || continues(state.door, door)) return startOver();
    useDoor(door);
    if (movedTo(door.page)) return stop();
    if (!door.page) void followMailbox();
    if (door.projector) return;
  } else if (door.roomId !== state.door?.roomId) throw new Error("another room");
  else verdicts.set(idOf(channel.server), "");
  const claimed = saved.get<string>("claim");
  const name = claimed ?? wanted ?? (door.mine ? "" : saved.get<string>("name"));
  if (!name && !door.name) {
    last = channel.server; // the screen names this server, so the sign-in tries it first
    update({ stage: "name", notice: undefined, host: door.host });
    return stop();
  }
  if (channel.room !== channel.server.room) return connect(); // a mailbox soon closes a channel that names no room
  const wait = nextEnter - Date.now();
  nextEnter = Date.now() + Math.max(wait, 0) + enterGapMs;
  if (wait > 0) await sleep(wait);
  if (!saved.get("seed")) saved.set("seed", btoa(String.fromCharCode(...randomBytes(32))));
  const proof = saved.get<string>("proof");
  const person = { seed: saved.get<string>("seed") ?? "", proof, name: name ?? "", read: saved.get<string>("read") };
  const askSimilar = !!wanted && wanted !== doubtedName && !saved.get("entered");
  const { room } = state.head;
  const watching = channel.server.key !== last.key && atEnd() && Date.now() - watchedUntil < watchingMs;
  const seen = saved.get<string>(`seen/${room}`);
  channel.send({ ...person, room, at: state.at, seen, watching, claim: !!claimed, askSimilar, internet: wantsInternet });
}

/** Loads the page again, because all of its state belongs to another part of a conversation that has been continued. */
function startOver() {
  stop();
  location.reload();
}

/** Navigates to the mailbox's version of the page, if the mailbox has been upgraded. */
async function followMailbox() {
  const response = await fetch("worker.js", { method: "HEAD", cache: "no-store" }).catch(() => undefined);
  const page = response?.headers.get("Tertulia-Page");
  if (page && movedTo(page)) stop();
}

/** Navigates to the node's version of the page and reports whether it did. It tries only once, to avoid a loop. */
function movedTo(page: string): boolean {
  if (page === location.pathname) common.set("moved");
  if (page === location.pathname || common.get("moved") === location.pathname + page || !/^\/\w[\w/]*$/.test(page)) return false;
  common.set("moved", location.pathname + page);
  location.replace(page + location.hash);
  return true;
}

function keepName(name = wanted) {
  if (!name) return;
  if (name !== saved.get("name")) stopResending();
  saved.set("name", name);
}

function enter(channel: Channel, entered: Entered, host: string) {
  keepName();
  wanted = undefined;
  answerName?.();
  verdicts.clear();
  firstOther = 0;
  saved.set("entered", true);
  common.set("code", location.hash);
  if (!state.door?.mine) keepCode();
  last = channel.server;
  noteRemovals(entered.removals);
  if (channel.server === own) saved.set("ownRemoval", entered.nextRemoval);
  setLine({ channel, entered });
  if (entered.notice && !warned) toast(entered.notice);
  warned ||= !!entered.notice;
  const { name, maxFile, maxText } = entered;
  if ((state.stage === "name" || continuing) && !state.door?.mine) update({ arrived: true });
  continuing = false;
  // A message may have been written before the page noticed that the connection was lost. It must stay in view.
  if (!state.at && unsent().some((item) => !item.taken)) update({ seeksEnd: true });
  update({ stage: "in", notice: undefined, expired: undefined, aim: undefined, name, host, maxFile, maxText });
  if (channel.server.origin !== own.origin && !state.door?.mine && !standalone) void moveOver(channel);
}

/**
 * Navigates to the fallback server's URL once the original node is unreachable or removed, so that reloading works. After the
 * original node has answered, it is not probed again for as long as the fallback server lists it as online.
 */
async function moveOver(channel: Channel) {
  let text = state.text; // a draft moves too, once it has stopped changing
  const isBusy = () => !!(state.about || state.sheet || state.at || wanted);
  const isServerBehind = () => state.lacked.length > 0 || hasRestored(state.rows); // a move would lose what the page knows
  const isOwnRemoved = () => isKnownRemoval(saved.get("ownRemoval"));
  const mayLeave = () => isOwnRemoved() || !isServerBehind();
  const calm = () => state.online && allTaken() && state.text === text && !isBusy() && mayLeave();
  const isOwnOnline = (server: Server) => idOf(server) === idOf(own) && !server.mailbox && !server.offline;
  const listed = () => saved.get<Server[]>("others")?.some(isOwnOnline);
  for (let reachable = false; ;) {
    text = state.text;
    await sleep(moveMs());
    if (line?.channel !== channel) return;
    if (!calm() || (reachable && listed())) continue;
    reachable = !isOwnRemoved() && (await answers(own));
    if (!reachable && line?.channel === channel && calm()) return location.replace(addressAt(channel.server, secret, own));
  }
}

async function answers(server: Route): Promise<boolean> {
  const probe = new Channel(server, new AbortController().signal, () => silentMs);
  try {
    await probe.open();
    return true;
  } catch (error) {
    return error instanceof Full;
  } finally {
    probe.close();
  }
}

/** Erases the drafts and the outbox of a browser that is signed out. The outbox also holds texts that were sent recently. */
function discardUnsent() {
  if (!allTaken()) update({ discardedUnsent: true });
  dropAll();
  eraseTexts();
}

/** Acts on a refusal. Returns true if this server is not to be tried again. */
function refused(refusal: Refusal, server: Server): boolean {
  const hasExpired = refusal.code === "expired" && server === own;
  if (hasExpired && switchCode({ hasEnded: true })) return true;
  if (refusal.code === "forbidden" || hasExpired) {
    saved.set("entered");
    saved.set("claim");
    const { signedOut } = refusal;
    if (signedOut) discardUnsent();
    last = server; // the next sign-in names this server, and tries it first
    update({ host: server.host });
    update({ stage: "ended", notice: reason(refusal), declined: refusal.code === "forbidden", signedOut, sheet: undefined });
    stop();
  } else if (refusal.code === "invalid" && wanted && state.stage === "in") {
    wanted = undefined;
    if (answerName && state.sheet) answerName(refusal);
    else toast(reason(refusal));
    connect();
  } else if (refusal.code === "invalid" && (server === own || wanted)) {
    // A browser that is already somebody in the room is not offered a claim, which would discard its key.
    const holder = saved.get("entered") ? undefined : refusal.holder;
    saved.set("claim");
    const isSimilar = !!holder && !refusal.hint; // for a name that is taken, the hint says what to do instead
    if (isSimilar) doubtedName = wanted;
    update({ stage: "name", notice: holder ? refusal.text : reason(refusal), holder, isSimilar, claimNumber: undefined });
    stop();
  } else if (refusal.code === "expired") verdicts.set(idOf(server), reason(refusal));
  return ["forbidden", "expired", "invalid"].includes(refusal.code);
}
