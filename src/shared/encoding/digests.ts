/**
 * Synchronous MD5 and SHA digests, as hex or bytes. Web Crypto returns promises, which simulated tasks cannot await.
 */
import * as legacy from "@noble/hashes/legacy.js";
import * as sha2 from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";

type Bytes = readonly number[] | Uint8Array;

export const md5 = (bytes: Bytes): string => bytesToHex(legacy.md5(new Uint8Array(bytes)));
export const sha1 = (bytes: Bytes): string => bytesToHex(legacy.sha1(new Uint8Array(bytes)));
export const sha256 = (bytes: Bytes): string => bytesToHex(sha2.sha256(new Uint8Array(bytes)));
export const sha512 = (bytes: Bytes): string => bytesToHex(sha2.sha512(new Uint8Array(bytes)));

export const md5Bytes = (bytes: Bytes): number[] => [...legacy.md5(new Uint8Array(bytes))];
export const sha256Bytes = (bytes: Bytes): number[] => [...sha2.sha256(new Uint8Array(bytes))];
