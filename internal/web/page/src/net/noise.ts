// The initiator of Noise_NX_25519_ChaChaPoly_SHA256. Names and sections are those of the Noise specification, revision 34.
//
//   -> e
//   <- e, ee, s, es
import { chacha20poly1305 } from "@noble/ciphers/chacha.js";
import { x25519 } from "@noble/curves/ed25519.js";
import { hkdf } from "@noble/hashes/hkdf.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes, utf8ToBytes } from "@noble/hashes/utils.js";

const protocolName = "Noise_NX_25519_ChaChaPoly_SHA256"; // exactly HASHLEN bytes, so it is not hashed
const prologue = "tertulia page v1";
const empty = new Uint8Array();

/** Section 5.1. `decrypt` throws if the bytes were altered. */
export class CipherState {
  private n = 0;
  constructor(private readonly k: Uint8Array) {}

  encrypt(plaintext: Uint8Array): Uint8Array {
    return this.next(empty).encrypt(plaintext);
  }

  decrypt(ciphertext: Uint8Array, ad: Uint8Array = empty): Uint8Array {
    return this.next(ad).decrypt(ciphertext);
  }

  /** Section 12.3: the nonce is 32 zero bits and n, little-endian. */
  private next(ad: Uint8Array) {
    const nonce = new DataView(new ArrayBuffer(12));
    nonce.setUint32(4, this.n % 2 ** 32, true);
    nonce.setUint32(8, Math.floor(this.n / 2 ** 32), true);
    this.n++;
    return chacha20poly1305(this.k, new Uint8Array(nonce.buffer), ad);
  }
}

/** Sections 5.2 and 5.3. Returns message 1, and the function that reads message 2. */
export function initiate() {
  let h: Uint8Array = utf8ToBytes(protocolName);
  let ck = h;
  const mixHash = (data: Uint8Array) => {
    h = sha256(concatBytes(h, data));
  };
  const derive = (material: Uint8Array) => {
    const output = hkdf(sha256, material, ck, empty, 64);
    return [output.slice(0, 32), output.slice(32)] as const;
  };
  const mixKey = (material: Uint8Array) => {
    const [chain, k] = derive(material);
    ck = chain;
    return new CipherState(k);
  };
  const decryptAndHash = (cipher: CipherState, ciphertext: Uint8Array) => {
    const plaintext = cipher.decrypt(ciphertext, h);
    mixHash(ciphertext);
    return plaintext;
  };

  const e = x25519.utils.randomSecretKey();
  const first = x25519.getPublicKey(e);
  mixHash(utf8ToBytes(prologue));
  mixHash(first);
  mixHash(empty); // the payload

  const finish = (second: Uint8Array) => {
    const re = second.subarray(0, 32);
    mixHash(re);
    const rs = decryptAndHash(mixKey(x25519.getSharedSecret(e, re)), second.subarray(32, 80));
    const payload = decryptAndHash(mixKey(x25519.getSharedSecret(e, rs)), second.subarray(80));
    const [sending, receiving] = derive(empty);
    return { rs, payload, sending: new CipherState(sending), receiving: new CipherState(receiving) };
  };
  return { first, finish };
}
