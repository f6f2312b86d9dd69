/**
 * A pin identifies the fault that a number had, also after its catalog has changed. Its first half is a hash of the
 * fault's id, since the id would name the cause. Its second half is of the setup, which outlasts a new id.
 */
import { hex8, twoHashes } from "../encoding/hash";

const HALF = 8;

interface Pinned {
  readonly number: number;
  /** The fault's id. */
  readonly fault: string;
  readonly version: string;
}

const hashOf = (number: number, fault: string): string => hex8(twoHashes(`${number}/${fault}`)[0]);

export const pinOf = ({ number, fault, version }: Pinned): string =>
  hashOf(number, fault) + version.slice(0, HALF);

export const pinsFault = (pin: string, number: number, fault: string): boolean =>
  pin.slice(0, HALF) === hashOf(number, fault);

export const pinsSetup = (pin: string, version: string): boolean =>
  pin.slice(HALF) === version.slice(0, HALF);
