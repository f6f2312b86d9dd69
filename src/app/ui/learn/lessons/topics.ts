/** The topics and selections of the lesson list. Their names are the `course` values of URLs and stored progress. */

export const INCIDENTS = "Incidents";

/** Each built-in lesson's number, under exactly one topic, in learning order. */
export const TOPICS: Readonly<Record<string, readonly number[]>> = {
  Containers: [90, 91, 92],
  "The parts of a cluster": [42, 43, 44, 45, 79, 46, 47, 48, 49, 50],
  Pods: [2, 68, 69, 13, 70, 41, 7, 71, 14, 72, 73, 78, 74],
  Workloads: [1, 3, 5, 6, 30, 10, 19, 15, 11, 8, 89, 27, 31],
  Networking: [12, 61, 35, 62, 63, 29, 36, 28, 64],
  Failures: [16, 17, 39, 18, 4, 20, 21, 22, 23, 86, 37, 38, 88],
  Administration: [57, 58, 59, 85, 87, 25, 33, 32, 34, 9, 40, 75, 76, 77, 26],
  Security: [93, 94, 95],
  Helm: [96, 97, 98],
  Internals: [24, 80, 81, 82, 83, 84, 60],
  [INCIDENTS]: [51, 52, 53, 54, 55, 56, 65, 66, 67],
};

export const TOPIC_NAMES: readonly string[] = Object.keys(TOPICS);

/** The courses of the lessons' front matter that the list offers as filters. */
export const SELECTIONS: readonly string[] = [
  "45 minutes",
  "a day",
  "towards the CKA",
  "distributed systems",
];
