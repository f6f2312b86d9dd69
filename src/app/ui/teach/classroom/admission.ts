/** Gets a device into its class: by the key in its address, the key of its last visit, or the class's code. */
import { create } from "zustand";
import type { ClassOffer } from "../../../../shared/contracts/class-offer";
import { fetchClassOffer, type Refusal } from "../../../class/open-logs";
import { readKey, takeKey } from "../../core/session/bridge";
import { loadStudentValue, saveStudentValue } from "./student-storage";

interface AdmissionState {
  /** Set while the device needs the class's code. */
  readonly admit: ((offer: ClassOffer) => void) | undefined;
  readonly error: Refusal | "unreachable" | undefined;
}

export const useAdmission = create<AdmissionState>()(() => ({ admit: undefined, error: undefined }));

const KEY_PATTERN = /^[\w-]+$/;
/** For browsers without storage. */
let acceptedKey: string | undefined;

async function offerForKnownKey(): Promise<ClassOffer | undefined> {
  for (const key of new Set([readKey(), acceptedKey, loadStudentValue("key")])) {
    const offer = key && KEY_PATTERN.test(key) ? await fetchClassOffer({ key }) : "wrong";
    if (typeof offer === "object" && offer.role === "student") return offer;
  }
  return undefined;
}

/** Opening the full address in this tab changes only its fragment. */
const retryKey = (): void =>
  void offerForKnownKey().then(
    (offer) => offer && useAdmission.getState().admit?.(offer),
    () => useAdmission.setState({ error: "unreachable" }),
  );

async function offerForCode(): Promise<ClassOffer> {
  addEventListener("hashchange", retryKey);
  const offer = await new Promise<ClassOffer>((admit) => useAdmission.setState({ admit }));
  removeEventListener("hashchange", retryKey);
  useAdmission.setState({ admit: undefined, error: undefined });
  return offer;
}

/** Waits for the student's code if no key is valid. Rejects if the server is unreachable. */
export async function fetchStudentOffer(): Promise<ClassOffer> {
  const offer = (await offerForKnownKey()) ?? (await offerForCode());
  acceptedKey = offer.token;
  if (saveStudentValue("key", offer.token)) takeKey();
  return offer;
}

export async function enterCode(typed: string): Promise<void> {
  useAdmission.setState({ error: undefined });
  const code = typed.normalize("NFKC").replaceAll(/\D/g, "");
  const offer = await fetchClassOffer({ code }).catch(() => "unreachable" as const);
  if (typeof offer === "object") useAdmission.getState().admit?.(offer);
  else useAdmission.setState({ error: offer });
}
