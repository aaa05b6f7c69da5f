// The access code in the URL fragment: a fingerprint of the node's key, then the secret. See chat.PhoneCode in Go.
import { sha256 } from "@noble/hashes/sha2.js";

export interface Code {
  key: string;
  secret: string;
}

/** Parses an access code, ignoring case, dashes and spaces. Returns undefined if it is malformed. */
export function parseCode(fragment: string): Code | undefined {
  const text = fragment.replace(/%20|[#\s-]/g, "").toLowerCase();
  return /^[a-z2-7]{32}([a-z2-7]{10})?$/.test(text) ? { key: text.slice(0, 16), secret: text.slice(16) } : undefined;
}

/** Returns the 16-character fingerprint of a public key, as used in access codes. */
export function keyName(publicKey: Uint8Array): string {
  const bits = Array.from(sha256(publicKey).subarray(0, 10), (byte) => byte.toString(2).padStart(8, "0")).join("");
  return bits.replace(/.{5}/g, (five) => "abcdefghijklmnopqrstuvwxyz234567".charAt(Number.parseInt(five, 2)));
}

/** Private and link-local IP addresses, and the names of local networks. */
const localHost = /^(10\.|192\.168\.|169\.254\.|172\.(1[6-9]|2\d|3[01])\.)[\d.]+$|^\[f[cde]|\.(local|lan|internal|home\.arpa)$/;

export const isLocalHost = (name: string) => localHost.test(name);

/** The address of the page can be reached only from its own network. */
export const onLocalNetwork = isLocalHost(location.hostname);
