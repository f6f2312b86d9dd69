/** MD5 and SHA, as hexadecimal digits or as bytes. The browser's own answer with promises, for which no task waits. */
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
