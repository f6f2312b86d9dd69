/** Prints the problems of `npm run slides` as they are found, without stack traces. */
import type { Reporter, TestCase, TestError, TestResult } from "@playwright/test/reporter";

export default class SlidesReporter implements Reporter {
  onStdOut(chunk: string | Buffer): void {
    process.stdout.write(chunk);
  }

  onError({ message }: TestError): void {
    process.stderr.write(`${message}\n`);
  }

  onTestEnd({ title }: TestCase, { status, errors, duration }: TestResult): void {
    // The failed expectations have been printed as problems.
    for (const error of errors) if (!/^Error: slide \d+\n/.test(error.message ?? "")) this.onError(error);
    this.onStdOut(`${title}: ${status} in ${Math.round(duration / 1000)} s\n`);
  }
}
