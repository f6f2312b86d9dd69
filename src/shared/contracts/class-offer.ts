/** The role and connection details that a class server gives to a page. */

/** Base path of the class server's endpoints. */
export const CLASS_PATH = "/class";
/** Name of the meta element with which a class server puts the page into follow mode. */
export const CLASS_META = "kubarium-class";

/** The request header that carries a console's key. */
export const CLASS_KEY_HEADER = "kubarium-class-key";

export type Role = "teacher" | "console" | "student";

export interface ClassOffer {
  readonly role: Role;
  /** The students' join URL, shown as a QR code on the stage. */
  readonly address: string;
  /** URL and key of the console for the teacher's phone. Sent only to the teacher. */
  readonly console?: string;
  /** Authenticates access to the logs. Students need none. */
  readonly token?: string;
  /** Set if the logs are in NATS, proxied by the page's server. */
  readonly nats?: NatsOffer;
}

export interface NatsOffer {
  /** Identifies this class on a shared NATS server. */
  readonly room: string;
  readonly user: string;
  readonly password: string;
}
