/** The role and connection details that a class server gives to a page. */

/** Base path of the class server's endpoints. */
export const CLASS_PATH = "/class";
/** Name of the meta element with which a class server puts the page into follow mode. */
export const CLASS_META = "kubarium-class";

/** The request header that carries the students' key or a console's. */
export const CLASS_KEY_HEADER = "kubarium-class-key";
/** The request header with which a device exchanges the class's code for the students' key. */
export const CLASS_CODE_HEADER = "kubarium-class-code";

export type Role = "teacher" | "console" | "student";

export interface ClassOffer {
  readonly role: Role;
  /** The students' join URL with their key, shown as a QR code on the stage. */
  readonly address: string;
  /** Admits a device that has opened the address without its key. Grouped for reading aloud. */
  readonly code: string;
  /** URL and key of the console for the teacher's phone. Sent only to the teacher. */
  readonly console?: string;
  /** The role's key, which authenticates access to the logs. */
  readonly token: string;
  /** Set if the logs are in NATS, proxied by the page's server. */
  readonly nats?: NatsOffer;
}

export interface NatsOffer {
  /** Identifies this class on a shared NATS server. */
  readonly room: string;
  /** The prefix of the subjects on which this page may receive replies. */
  readonly inbox: string;
}
