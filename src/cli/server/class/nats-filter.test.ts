import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { expect, it } from "vitest";
import type { Role } from "../../../shared/contracts/class-offer";
import { filterOperations } from "./nats-filter";

const inbox = "_INBOX.student.hall";

/** Sends the input one byte at a time. */
function filtered(input: string, role: Role = "student"): Promise<string> {
  const chunks = Readable.from([...Buffer.from(input)].map((byte) => Buffer.of(byte)));
  return text(filterOperations(chunks, { role, room: "hall", inbox, user: "u", password: "p" }, 100));
}
const publish = (subjects: string, body = ""): string => `PUB ${subjects} ${body.length}\r\n${body}\r\n`;
const create = (body: string): string =>
  publish(`$JS.API.CONSUMER.CREATE.kubarium-hall.a ${inbox}.A.b`, body);
const VOTE = publish("kubarium.hall.students", "{}");

it.each([VOTE, create('{"config":{}}'), `SUB ${inbox}.A.* 1\r\n`, "UNSUB 1\r\nPING\r\n"])(
  "passes a student's %j",
  async (input) => expect(await filtered(input)).toBe(input),
);

it.each([
  publish("kubarium.hall.class.stand", "{}"),
  publish("kubarium.hall.lead", "hand-over"),
  publish("kubarium.lab.students", "{}"),
  publish("kubarium.hall.students kubarium.hall.class.stand", "{}"),
  publish(`$JS.API.STREAM.INFO.kubarium-hall2 ${inbox}.A`),
  publish(`$JS.API.STREAM.PURGE.kubarium-hall ${inbox}.A`),
  create('{"config":{"Deliver\\u005fSubject":"kubarium.hall.lead"}}'),
  "HPUB kubarium.hall.class.stand 2 8\r\n\r\nPING\r\n\r\n",
  "SUB _INBOX.student.> 1\r\n",
  `SUB ${inbox}.*.* 1\r\n`,
  "SUB kubarium.hall.students 1\r\n",
])("drops a student's %j, and passes the teacher's", async (input) => {
  expect([await filtered(input), await filtered(input, "teacher")]).toEqual(["", input]);
});

it("drops a console's vote", async () => expect(await filtered(VOTE, "console")).toBe(""));

it("logs in with the server's credentials", async () => {
  expect(await filtered('CONNECT {"user":"teacher"}\r\n')).toBe('CONNECT {"user":"u","pass":"p"}\r\n');
});

it.each(["PUB a 101\r\n", "PUB a -1\r\n", "CONNECT {\r\n", "x".repeat(5000)])(
  "rejects invalid input %#",
  (input) => expect(filtered(input)).rejects.toThrow(Error),
);
