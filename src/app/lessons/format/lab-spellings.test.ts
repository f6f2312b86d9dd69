import { expect, it } from "vitest";
import { readLab } from "./read-lab";

const LAB = `---
format: 1
kind: lab
title: A lab
minutes: 5
---

## A task

id: run

~~~test
for each worker: {worker} loses power
apply files
- Ready \`web.ready is 1\`
$ cat > notes.txt <<EOF
a note
EOF
- Still ready \`web.ready is 1\`
~~~

~~~solution web.yaml
kind: Service
~~~
`;

it.each([
  ["a space after the end of a here-document", "\nEOF\n", "\nEOF \n"],
  ["a no-break space in apply files", "apply files", "apply\u00A0files"],
  ["two spaces in apply files", "apply files", "apply  files"],
  ["no-break spaces in a repetition", "each worker: ", "each\u00A0worker:\u00A0"],
  ["a space before a repetition's colon", "worker:", "worker :"],
  ["accents as fences", "~~~", "´´´"],
])("reads a lab with %s", (_, plain, spelled) => {
  expect(readLab(LAB).ok).toBe(true);
  expect(readLab(LAB.replaceAll(plain, spelled))).toEqual(readLab(LAB));
});
