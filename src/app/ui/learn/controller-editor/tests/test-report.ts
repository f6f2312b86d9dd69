/** The results of a controller's tests, as a class shares them. */
import { create } from "zustand";
import type { TestReport } from "../../../../worker/protocol/controller-test";

/** Each report is null unless test results or a test's run are shown. */
interface TestReports {
  /** This page's tests, which a teacher broadcasts. */
  readonly own: TestReport | null;
  /** The teacher's tests, on a student's device. */
  readonly teacher: TestReport | null;
}

export const useTestReports = create<TestReports>()(() => ({ own: null, teacher: null }));

export const reportOwnTests = (own: TestReport | null): void => useTestReports.setState({ own });
export const receiveTeacherTests = (teacher: TestReport | null): void => useTestReports.setState({ teacher });
